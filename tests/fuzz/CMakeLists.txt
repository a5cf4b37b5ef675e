# Built by run.sh with the preset `fuzz`, which instruments every library.
file(GLOB sources RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS *.cpp)
add_executable(orrery_fuzz ${sources})
orrery_unite_folders(orrery_fuzz)
target_compile_options(orrery_fuzz PRIVATE -Wno-missing-field-initializers -fno-sanitize=fuzzer-no-link)
target_link_options(orrery_fuzz PRIVATE -fsanitize=fuzzer)
target_link_libraries(orrery_fuzz PRIVATE orrery_cli orrery_run_file)
