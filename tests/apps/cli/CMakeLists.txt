file(GLOB sources RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS *_test.cpp)
orrery_tests(cli
  SOURCES ${sources}
  LINKS orrery_apps nlohmann_json::nlohmann_json)

if(ORRERY_GUI)
  set(window ORRERY_WINDOW=$<TARGET_FILE:orrery_window>)
  orrery_tests_need(orrery_window)
endif()
foreach(name caveats consistency damaged_run declared gate leftovers output parallel_variants process progress
             result savings text verdict)
  orrery_python_test("cli: ${name}" ${name}_test.py ENVIRONMENT ${window})
endforeach()
orrery_python_test("cli: summaries" summaries_test.py)
orrery_python_test("cli: partial results" partial_results_test.py)
foreach(folder ${scenario_folders})
  orrery_sampled_part("cli: the shipped scenarios of ${folder} keep their fingerprints" cli_tests fingerprints ${folder})
  orrery_test_part("cli: the shipped scenarios of ${folder} hold at a second seed" cli_tests other-seeds ${folder})
  orrery_long_test("cli: the shipped scenarios of ${folder} hold at a second seed" sweep)
endforeach()
