file(GLOB sources RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS *_test.cpp)
orrery_tests(presentation
  SOURCES ${sources}
  LINKS orrery_view)
orrery_tests_need(orrery)
foreach(folder ${scenario_folders})
  orrery_test_part("presentation: the scenes of ${folder} are readable and true" presentation_tests scenes ${folder})
  orrery_long_test("presentation: the scenes of ${folder} are readable and true" sweep)
endforeach()
