add_library(orrery_published_results OBJECT custom_election.cpp measurement.cpp placement_test.cpp)
target_link_libraries(orrery_published_results PUBLIC orrery_study orrery_test_main)
orrery_compile(orrery_published_results test)

# ./orrery published
add_executable(orrery_published main.cpp)
target_link_libraries(orrery_published PRIVATE orrery_published_results CLI11::CLI11)
orrery_compile(orrery_published test)

orrery_tests(published SOURCES committed_results_test.cpp experiments_test.cpp
  LINKS orrery_published_results Boost::headers)
orrery_tests_need(orrery-tools)

file(GLOB experiments CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/scenarios/*/*.experiment.yaml)
# committed_results_test.cpp runs the first in full. The second needs all its seeds, which only `./orrery published` runs.
list(FILTER experiments EXCLUDE REGEX "/(election-timeouts|staleness-window)[.]")
# A tuning study has no published values.
list(FILTER experiments EXCLUDE REGEX "/tuning[.]")
foreach(file ${experiments})
  string(REGEX MATCH "([^/]+/[^/]+)\\.experiment\\.yaml$" name ${file})
  orrery_test_part("published: ${CMAKE_MATCH_1} meets its published values" published_tests experiment ${CMAKE_MATCH_1})
  orrery_long_test("published: ${CMAKE_MATCH_1} meets its published values" nightly)
endforeach()
