file(GLOB sources RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS *.cpp)
list(REMOVE_ITEM sources replay_main.cpp)
add_executable(reader_fuzzer ${sources})
target_compile_options(reader_fuzzer PRIVATE -Wno-missing-field-initializers)
target_link_libraries(reader_fuzzer PRIVATE orrery_apps)

if(ORRERY_FUZZ)
  # Built by run.sh with the preset `fuzz`, which instruments every library.
  target_compile_options(reader_fuzzer PRIVATE -fno-sanitize=fuzzer-no-link)
  target_link_options(reader_fuzzer PRIVATE -fsanitize=fuzzer)
  return()
endif()

# With the other tests, the harnesses read their seeds once.
target_sources(reader_fuzzer PRIVATE replay_main.cpp)
orrery_compile(reader_fuzzer test)
file(GLOB all_seeds CONFIGURE_DEPENDS seeds/*/*)
file(COPY ${all_seeds} DESTINATION work)
foreach(reader scenario table traces)
  file(GLOB seeds seeds/${reader}/*)
  add_test(NAME "fuzz: the ${reader} harness reads its seeds" COMMAND reader_fuzzer --reader=${reader} ${seeds}
    WORKING_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR}/work)
  set_tests_properties("fuzz: the ${reader} harness reads its seeds" PROPERTIES RESOURCE_LOCK fuzz_work)
endforeach()
