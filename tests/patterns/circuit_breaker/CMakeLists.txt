orrery_pattern_tests()
orrery_test_if(ORRERY_BREAKER_VECTORS "patterns/circuit_breaker: the vectors in ORRERY_BREAKER_VECTORS replay"
  patterns_circuit_breaker_tests more-vectors)
