orrery_pattern_tests()
orrery_python_test("ambassador: connections with and without a pool" connections_test.py)
orrery_python_test("ambassador: directives of nginx and HAProxy" proxy_directives_test.py)
orrery_python_test("ambassador: sections of Envoy" envoy_sections_test.py)
