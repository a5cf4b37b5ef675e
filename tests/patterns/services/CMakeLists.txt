orrery_pattern_tests()
