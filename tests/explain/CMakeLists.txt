orrery_tests(explain SOURCES declarations_test.cpp effect_test.cpp LINKS orrery_explain)
orrery_python_test("explain: command" command_test.py)
orrery_python_test("explain: mechanisms" mechanism_test.py)
orrery_python_test("explain: applying a remedy" apply_test.py)
