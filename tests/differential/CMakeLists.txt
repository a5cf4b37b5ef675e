orrery_python_test("differential: random settings against stored recordings" differential_test.py)
