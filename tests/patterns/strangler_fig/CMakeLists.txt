orrery_pattern_tests()
orrery_python_test("patterns/strangler_fig: the load of a migration" migration_load_test.py)
orrery_python_test("patterns/strangler_fig: accounts and orders" migrated_data_test.py)
