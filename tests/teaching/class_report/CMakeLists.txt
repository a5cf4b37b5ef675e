file(GLOB sources RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS *.cpp)
orrery_tests(class_report SOURCES ${sources} LINKS orrery_teaching)
