orrery_tests(composition
  SOURCES examples.cpp observed_run.cpp calls_test.cpp events_test.cpp faults_test.cpp scenarios_test.cpp shop_test.cpp
    start_up_test.cpp
  LINKS orrery_run)
