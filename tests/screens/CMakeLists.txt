file(GLOB sources RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS *_test.cpp)
orrery_tests(screens
  SOURCES ${sources}
  LINKS orrery_screens)
