orrery_tests(kit
  SOURCES gauge_test.cpp histogram_test.cpp linearizability_test.cpp names_test.cpp own_pattern_test.cpp
          register_search_test.cpp story_clock_test.cpp
  LINKS orrery_run nlohmann_json::nlohmann_json rapidcheck)

# The command with another table of patterns, which is found before that of the library.
add_executable(orrery_lantern lantern/lantern.cpp)
target_link_libraries(orrery_lantern PRIVATE orrery_tools_main)
orrery_compile(orrery_lantern test)
orrery_tests_need(orrery-tools)
