orrery_python_test("weak points: command" command_test.py)
