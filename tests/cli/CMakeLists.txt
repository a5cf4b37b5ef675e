file(GLOB sources RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS *_test.cpp)
orrery_tests(cli
  SOURCES ${sources}
  LINKS orrery_cli orrery_run_file nlohmann_json::nlohmann_json)
add_dependencies(cli_tests orrery)
