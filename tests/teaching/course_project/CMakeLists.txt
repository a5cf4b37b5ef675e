orrery_python_test("course project" project_test.py)
