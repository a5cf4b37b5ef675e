add_library(orrery_published_results OBJECT custom_election.cpp measurement.cpp placement_test.cpp)
target_link_libraries(orrery_published_results PUBLIC orrery_experiment orrery_test_main)

# ./orrery published
add_executable(orrery_published main.cpp)
target_link_libraries(orrery_published PRIVATE orrery_published_results CLI11::CLI11)

orrery_tests(published SOURCES committed_results_test.cpp experiments_test.cpp
  LINKS orrery_published_results Boost::headers)
target_compile_definitions(published_tests PRIVATE ORRERY_PUBLISHED="$<TARGET_FILE:orrery_published>")
add_dependencies(published_tests orrery orrery_published)
