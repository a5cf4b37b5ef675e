file(GLOB sources RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS *.cpp)
orrery_tests(moves SOURCES ${sources} LINKS orrery_moves)
