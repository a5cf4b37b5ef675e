orrery_pattern_tests()
orrery_python_test("patterns/publish_subscribe: products" products_test.py)
