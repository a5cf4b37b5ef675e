orrery_tests(weak_points SOURCES judgement_test.cpp limit_values_test.cpp LINKS orrery_weak_points)
orrery_python_test("weak points: command" command_test.py)
orrery_python_test("weak points: aimed faults" aimed_test.py)
orrery_python_test("weak points: assumed limits" assumed_limits_test.py)
