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
set(Python3_EXECUTABLE ${PROJECT_SOURCE_DIR}/build/python/bin/python3)
if(NOT EXISTS ${Python3_EXECUTABLE})
  message(FATAL_ERROR "The tests need the Python environment that `./orrery setup` installs in build/python.")
endif()
find_package(Python3 3.11...<4 REQUIRED)

# Tests are compiled more often than they run, so they are not optimised. What they test is optimised as for users.
add_library(orrery_test_support INTERFACE)
target_include_directories(orrery_test_support INTERFACE ${PROJECT_SOURCE_DIR}/tests)
# With FAST_COMPILE, an unexpected exception in an assertion ends the test case, which fails.
target_compile_definitions(orrery_test_support INTERFACE CATCH_CONFIG_FAST_COMPILE)
# g++ 12 sees an uninitialised variable in libstdc++'s <regex> when it sanitizes.
target_compile_options(orrery_test_support INTERFACE $<$<CXX_COMPILER_ID:GNU>:-Wno-maybe-uninitialized>)
target_link_libraries(orrery_test_support INTERFACE Catch2::Catch2 orrery_locations)
string(TOUPPER "${CMAKE_BUILD_TYPE}" build_type)
if("${CMAKE_CXX_FLAGS} ${CMAKE_CXX_FLAGS_${build_type}}" MATCHES "-fsanitize=address")
  target_compile_definitions(orrery_test_support INTERFACE ORRERY_SANITIZED)
endif()
set(test_headers ${common_headers} ${run_headers} <catch2/catch.hpp>)
orrery_profile(test OPTIMISE -O0 HEADERS ${test_headers} ${service_headers} <random> <regex> LINKS orrery_test_support)

# Catch2's runner is slow to compile: once, for all.
add_library(orrery_test_main STATIC support/main.cpp support/run_tests.cpp)
set_target_properties(orrery_test_main PROPERTIES UNITY_BUILD OFF)
target_link_libraries(orrery_test_main PUBLIC orrery_test_support PRIVATE orrery_test_flags)

# Names the programs that this folder's tests start, so that `./orrery test FOLDER` builds them.
function(orrery_tests_need)
  file(RELATIVE_PATH folder ${PROJECT_SOURCE_DIR} ${CMAKE_CURRENT_SOURCE_DIR})
  string(MAKE_C_IDENTIFIER ${folder}_programs target)
  if(NOT TARGET ${target})
    add_custom_target(${target} ALL)
  endif()
  add_dependencies(${target} ${ARGN})
endfunction()

# Adds commands that ctest evaluates when it starts, after it has listed the Catch2 cases of this folder.
function(orrery_at_test_time name commands)
  string(MAKE_C_IDENTIFIER "${name}" name)
  file(GENERATE OUTPUT ${name}.cmake CONTENT "${commands}")
  set_property(DIRECTORY APPEND PROPERTY TEST_INCLUDE_FILES ${CMAKE_CURRENT_BINARY_DIR}/${name}.cmake)
endfunction()

# orrery_tests(NAME SOURCES ... LINKS ... [PROFILE NAME]): the C++ tests of a folder, as one program.
# ctest runs each case in a process of its own, and labels it `long` if its name ends in "(long)", "(sampled)" or
# "(swept)". The last also gets the label `swept`, which CI leaves to .ci/nightly.
# Loading SimGrid takes longer than most cases, so the quick suite has one process for all.
# With ORRERY_OMIT_SLOW, it leaves out the cases that have the tag [slow].
function(orrery_tests name)
  cmake_parse_arguments(arg "" PROFILE "SOURCES;LINKS" ${ARGN})
  if(NOT arg_PROFILE)
    set(arg_PROFILE test)
  endif()
  string(MAKE_C_IDENTIFIER ${name}_tests target)
  add_executable(${target} ${arg_SOURCES})
  target_link_libraries(${target} PRIVATE orrery_test_main ${arg_LINKS})
  orrery_compile(${target} ${arg_PROFILE})
  catch_discover_tests(${target} TEST_PREFIX "${name}: " DISCOVERY_MODE PRE_TEST
    EXTRA_ARGS ${ORRERY_CATCH_ARGUMENTS} PROPERTIES SKIP_REGULAR_EXPRESSION "SKIPPED:")
  get_property(scripts DIRECTORY PROPERTY TEST_INCLUDE_FILES)
  list(POP_BACK scripts each_case)
  set_property(DIRECTORY PROPERTY TEST_INCLUDE_FILES ${scripts})
  list(JOIN ORRERY_CATCH_ARGUMENTS " " options)
  orrery_at_test_time(${target}_cases "
    if(\"\$ENV{ORRERY_SUITE}\" STREQUAL quick)
      set(spec [=[~[.]~*(long)]=])
      if(DEFINED ENV{ORRERY_OMIT_SLOW})
        string(PREPEND spec [=[~[slow]]=])
      endif()
      add_test([[${name}: the quick cases]] [[$<TARGET_FILE:${target}>]] ${options} \${spec})
      set_tests_properties([[${name}: the quick cases]] PROPERTIES SKIP_REGULAR_EXPRESSION SKIPPED: COST 10)
    else()
      include([[${each_case}]])
      list(FILTER ${target}_TESTS INCLUDE REGEX [[[(](long|sampled|swept)[)]$]])
      foreach(test IN LISTS ${target}_TESTS)
        set_tests_properties(\"\${test}\" PROPERTIES LABELS long)
        if(test MATCHES [[[(]swept[)]$]])
          set_tests_properties(\"\${test}\" PROPERTIES LABELS [[long;swept]])
        endif()
      endforeach()
    endif()")
endfunction()

# Registers the hidden Catch2 cases with a tag as the test NAME, but only while an environment variable is set.
function(orrery_test_if variable name program tag)
  orrery_at_test_time(if_${variable} "
    if(DEFINED ENV{${variable}})
      add_test([[${name}]] [[$<TARGET_FILE:${program}>]] [${tag}])
    endif()")
endfunction()

# Registers the hidden Catch2 cases with a tag as the test NAME, for one part of their work (support/test_part.h).
function(orrery_test_part name program tag part)
  add_test(NAME "${name}" COMMAND ${program} "[${tag}]" ${ORRERY_CATCH_ARGUMENTS})
  set_tests_properties("${name}" PROPERTIES ENVIRONMENT "ORRERY_TEST_PART=${part}")
endfunction()

# orrery_long_test(NAME [sweep|nightly]): a plain `./orrery test` omits this test. CI leaves both kinds to .ci/nightly,
# which runs a third of a `sweep`.
function(orrery_long_test name)
  set_property(TEST "${name}" PROPERTY LABELS long ${ARGN})
endfunction()

# orrery_sampled_part(NAME PROGRAM TAG PART [sweep]): like orrery_test_part, for a case that samples (support/suite.h).
function(orrery_sampled_part name program tag part)
  orrery_test_part("${name}" ${program} ${tag} ${part})
  set_property(TEST "${name}" APPEND PROPERTY ENVIRONMENT ORRERY_SUITE=quick)
  orrery_test_part("${name} (long)" ${program} ${tag} ${part})
  orrery_long_test("${name} (long)" ${ARGN})
endfunction()

# orrery_python_test(NAME SCRIPT [ARGUMENTS ...] [ENVIRONMENT NAME=VALUE...]): a Python test of the whole command. It can
# import compatibility/harness.py, and is skipped if it exits with 77. A script that ends with suite.main() also gets the
# long test "NAME (long)"; see support/suite.py.
function(orrery_python_test name script)
  cmake_parse_arguments(arg "" "" "ARGUMENTS;ENVIRONMENT" ${ARGN})
  list(APPEND arg_ENVIRONMENT ORRERY_PROGRAM=$<TARGET_FILE:orrery> ORRERY_PYTHON=${Python3_EXECUTABLE} ORRERY_REUSE=0
    PYTHONPATH=${PROJECT_SOURCE_DIR}/tests/compatibility:${PROJECT_SOURCE_DIR}/tests/support)
  set(command COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/${script} ${arg_ARGUMENTS})
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${script})
  file(STRINGS ${script} suite_calls REGEX "suite[.](main|sweep)[(]")
  if(suite_calls)
    add_test(NAME "${name} (long)" ${command})
    set_tests_properties("${name} (long)" PROPERTIES ENVIRONMENT "${arg_ENVIRONMENT};ORRERY_SUITE=long" SKIP_RETURN_CODE 77)
    string(REGEX MATCH sweep label "${suite_calls}")
    orrery_long_test("${name} (long)" ${label})
    list(APPEND arg_ENVIRONMENT ORRERY_SUITE=quick)
  endif()
  add_test(NAME "${name}" ${command})
  set_tests_properties("${name}" PROPERTIES ENVIRONMENT "${arg_ENVIRONMENT}" SKIP_RETURN_CODE 77)
  orrery_tests_need(orrery-tools)
endfunction()

# The folders of the scenario library, by which the long tests are split.
file(GLOB scenario_folders RELATIVE ${PROJECT_SOURCE_DIR}/scenarios CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/scenarios/*)
list(FILTER scenario_folders EXCLUDE REGEX "^(challenges|exercises|lessons|traces)$|[.]")

# The first twelve mirror sim. The others test the whole product.
foreach(folder base engine parts patterns scenario run view study teaching bridges screens apps
               compatibility differential fuzz hostile measured project published)
  add_subdirectory(${folder})
endforeach()
if(ORRERY_GUI)
  add_subdirectory(gui)
endif()

# Installs Slurm and runs a batch on it: for whoever asks, never with the other tests.
add_custom_target(slurm_trial COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/study/slurm/trial.sh $<TARGET_FILE:orrery>
  DEPENDS orrery-tools USES_TERMINAL)
