orrery_tests(reference
  SOURCES catalog_test.cpp glossary_test.cpp manual.cpp manual_test.cpp search_test.cpp starters_test.cpp
  LINKS orrery_run)
