set(programs)
if(ORRERY_GUI)
  list(APPEND programs ORRERY_WINDOW=$<TARGET_FILE:orrery_window>)
  orrery_tests_need(orrery_window)
endif()
foreach(name challenges names presets results run_files scenarios version)
  orrery_python_test("compatibility: ${name}" ${name}_test.py ENVIRONMENT ${programs})
endforeach()
# The other folders that the releases have. scenarios_test.py checks that none is missing.
foreach(folder ambassador circuit-breaker composed cqrs deployment event-sourcing exercises experiments leader-election
               lessons publish-subscribe sharding strangler-fig traces)
  orrery_python_test("compatibility: the released files of ${folder}" released_files_test.py ARGUMENTS ${folder})
  orrery_long_test("compatibility: the released files of ${folder}")
endforeach()
orrery_python_test("compatibility: every released stage" released_files_test.py ARGUMENTS exercises
  ENVIRONMENT ORRERY_ALL_RELEASED=1)
orrery_long_test("compatibility: every released stage" nightly)
