orrery_pattern_tests()
orrery_python_test("patterns/sharding: balances" balances_test.py)
