orrery_tests(text SOURCES safe_text_test.cpp LINKS orrery_base)

# The runner of every folder must reject a case that checks nothing.
add_test(NAME "text: a case without an assertion fails" COMMAND text_tests [empty])
set_tests_properties("text: a case without an assertion fails" PROPERTIES PASS_REGULAR_EXPRESSION "without an assertion")
