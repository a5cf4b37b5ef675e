orrery_tests(text SOURCES safe_text_test.cpp LINKS orrery_text)
