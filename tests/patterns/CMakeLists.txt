# The tests of a pattern lie in a folder of its name.
file(GLOB sources RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS *.cpp */*.cpp)
orrery_tests(patterns SOURCES ${sources} LINKS orrery_run nlohmann_json::nlohmann_json rapidcheck)
