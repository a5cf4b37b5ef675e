add_library(orrery_hostile STATIC swarm.cpp sweep.cpp)
target_include_directories(orrery_hostile PUBLIC ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(orrery_hostile PUBLIC orrery_run)

# ./orrery sweep is sweep/sweep.py; this program runs its scenarios.
add_executable(orrery_sweep runner.cpp)
target_link_libraries(orrery_sweep PRIVATE orrery_run)

find_package(Python3 3.9 REQUIRED)
add_test(NAME "hostile: sweep" COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/sweep/sweep_test.py)
set_tests_properties("hostile: sweep" PROPERTIES
  ENVIRONMENT "ORRERY_PROGRAM=$<TARGET_FILE:orrery>;ORRERY_SWEEP_RUNNER=$<TARGET_FILE:orrery_sweep>")

orrery_tests(hostile SOURCES hostile_mutants_test.cpp hostile_seeds_test.cpp LINKS orrery_hostile orrery_patterns)
