orrery_tests(run
  SOURCES background_errors_test.cpp bounds_test.cpp breaker_log_test.cpp comparisons_test.cpp determinism_test.cpp expectations_test.cpp fault_names_test.cpp fingerprint_test.cpp invariants_test.cpp large_groups_test.cpp launch_test.cpp limits_test.cpp metric_windows_test.cpp metrics_test.cpp name_list_test.cpp narrator_test.cpp nemesis_run_test.cpp outages_test.cpp
          phases_test.cpp phrase_text_test.cpp recovery_metrics_test.cpp report_end_test.cpp result_test.cpp retries_test.cpp sliding_metrics_test.cpp story_folder_test.cpp summaries_test.cpp terminal_test.cpp
  LINKS orrery_run rapidcheck)
orrery_tests_need(orrery)
orrery_python_test("run: the windows of metrics" metric_windows_test.py)
orrery_python_test("run: unanswered requests" unanswered_test.py)
orrery_python_test("run: statistics and sizes" statistics_test.py)

# The twin is the `orrery` command built by a different compiler at a different optimisation level. Its runs must have
# the same fingerprints.
# It takes minutes to build, so ctest registers these two tests only for `./orrery test --all` and the nightly checks.
# CI's second compiler is that of the site.
if(CMAKE_CXX_COMPILER_ID MATCHES "Clang")
  set(second_compiler g++)
else()
  set(second_compiler "clang++-19 clang++")
endif()
set(twin ${PROJECT_BINARY_DIR}/twin)
# An explicit CMAKE_CXX_FLAGS overrides CXXFLAGS, so the twin does not inherit -Werror.
orrery_at_test_time(twin "
  if(NOT \"\$ENV{ORRERY_CI}\$ENV{ORRERY_ALL}\" STREQUAL \"\")
    find_program(compiler NAMES ${second_compiler})
    add_test([[run: the twin builds]] [[${CMAKE_CTEST_COMMAND}]] --build-and-test [[${PROJECT_SOURCE_DIR}]] [[${twin}]]
      --build-generator [[${CMAKE_GENERATOR}]] --build-noclean --build-target orrery --build-options
      -DCMAKE_CXX_COMPILER=\${compiler} -DCMAKE_BUILD_TYPE=None -DCMAKE_CXX_FLAGS=$<IF:$<CONFIG:Debug>,-O2,-O0>)
    add_test([[run: the twin has the same fingerprints]] [[$<TARGET_FILE:run_tests>]] [twin])
    set_tests_properties([[run: the twin builds]] PROPERTIES FIXTURES_SETUP twin PROCESSORS 2 TIMEOUT 1800 LABELS [[long;nightly]])
    set_tests_properties([[run: the twin has the same fingerprints]] PROPERTIES
      FIXTURES_REQUIRED twin ENVIRONMENT [[ORRERY_TWIN=${twin}/sim/cli/orrery]] LABELS [[long;nightly]])
  endif()")

foreach(folder composition findings ledger outcome run_file supervisor)
  add_subdirectory(${folder})
endforeach()
