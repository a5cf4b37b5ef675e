orrery_tests(faults
  SOURCES configuration_test.cpp fault_effects_test.cpp fault_schedule_test.cpp fault_times_test.cpp
          fault_verbs_test.cpp heal_test.cpp instant_test.cpp nemesis_test.cpp selector_test.cpp selector_text_test.cpp
  LINKS orrery_patterns)
orrery_python_test("faults: contacts" contacts_test.py)
