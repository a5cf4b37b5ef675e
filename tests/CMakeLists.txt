find_package(Catch2 REQUIRED)
if(Catch2_VERSION VERSION_GREATER_EQUAL 3)
  # It has <catch2/catch.hpp> no more: ours has the names of Catch2 2.
  target_include_directories(Catch2::Catch2 INTERFACE support)
else()
  # A name that matches no test fails, as in Catch2 3: a semicolon splits a name into such.
  set(ORRERY_CATCH_ARGUMENTS --warn NoTests)
endif()
find_package(rapidcheck REQUIRED)
include(Catch)

# Catch2's runner is slow to compile: once, for all.
add_library(orrery_test_main STATIC support/main.cpp support/run_tests.cpp)
set_target_properties(orrery_test_main PROPERTIES UNITY_BUILD OFF)
target_include_directories(orrery_test_main PUBLIC ${PROJECT_SOURCE_DIR}/tests)
target_compile_definitions(orrery_test_main PUBLIC
  ORRERY_SOURCE_DIR="${PROJECT_SOURCE_DIR}" ORRERY_PROGRAM="$<TARGET_FILE:orrery>")
# g++ 12 sees an uninitialised variable in libstdc++'s <regex> when it sanitizes.
# What the tests hold to the light is optimised as it is for users; the tests themselves are compiled more often than run.
target_compile_options(orrery_test_main PUBLIC -Wno-maybe-uninitialized $<$<CONFIG:Release>:-O1>)
target_link_libraries(orrery_test_main PUBLIC Catch2::Catch2)

# The tests of a folder of sim/ are one program; ctest runs each test case in a process of its own.
function(orrery_tests name)
  cmake_parse_arguments(arg "" "" "SOURCES;LINKS" ${ARGN})
  add_executable(${name}_tests ${arg_SOURCES})
  target_link_libraries(${name}_tests PRIVATE orrery_test_main ${arg_LINKS})
  orrery_unite_folders(${name}_tests)
  catch_discover_tests(${name}_tests TEST_PREFIX "${name}: " DISCOVERY_MODE PRE_TEST
    EXTRA_ARGS ${ORRERY_CATCH_ARGUMENTS} PROPERTIES SKIP_REGULAR_EXPRESSION "SKIPPED:")
endfunction()

foreach(folder core engine faults kit services patterns composition scenario run run_file presentation experiment
               search export cli published hostile planted compatibility input reference lesson program project exercises grade)
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/CMakeLists.txt)
    add_subdirectory(${folder})
  endif()
endforeach()
if(ORRERY_GUI)
  add_subdirectory(gui)
endif()

# Installs Slurm and runs a batch on it: for whoever asks, never with the other tests.
add_custom_target(slurm_trial COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/slurm/trial.sh $<TARGET_FILE:orrery> USES_TERMINAL)
