orrery_tests(findings SOURCES attribution_test.cpp span_evidence_test.cpp stages_test.cpp text_test.cpp LINKS orrery_run)

add_executable(orrery_headlines headlines.cpp)
target_link_libraries(orrery_headlines PRIVATE orrery_view)
orrery_compile(orrery_headlines test)

orrery_python_test("findings: headlines" headlines_test.py
  ENVIRONMENT ORRERY_HEADLINES=$<TARGET_FILE:orrery_headlines> ORRERY_SWEEP_RUNNER=$<TARGET_FILE:orrery_sweep>)
orrery_python_test("findings: properties" properties_test.py)
orrery_python_test("findings: cards" cards_test.py ENVIRONMENT ORRERY_HEADLINES=$<TARGET_FILE:orrery_headlines>)
orrery_tests_need(orrery_headlines orrery_sweep)
orrery_python_test("findings: unfinished work" unfinished_work_test.py)
orrery_python_test("findings: sentences" sentences_test.py ENVIRONMENT ORRERY_HEADLINES=$<TARGET_FILE:orrery_headlines>)
orrery_python_test("findings: recount" recount_test.py)
orrery_python_test("findings: unseen harm" unseen_harm_test.py)
