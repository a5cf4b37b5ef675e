# Built by run.sh with the preset `fuzz`, which instruments every library.
file(GLOB sources RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS *.cpp)
add_executable(reader_fuzzer ${sources})
orrery_unite_folders(reader_fuzzer)
target_compile_options(reader_fuzzer PRIVATE -Wno-missing-field-initializers -fno-sanitize=fuzzer-no-link)
target_link_options(reader_fuzzer PRIVATE -fsanitize=fuzzer)
target_link_libraries(reader_fuzzer PRIVATE orrery_cli orrery_run_file)
