file(GLOB sources RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS *_test.cpp)
orrery_tests(presentation
  SOURCES ${sources}
  LINKS orrery_presentation)
orrery_tests_need(orrery)
