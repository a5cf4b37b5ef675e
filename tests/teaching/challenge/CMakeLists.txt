file(GLOB sources RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS *.cpp)
orrery_tests(challenge SOURCES ${sources} probe/designs.cpp LINKS orrery_screens)

add_executable(orrery_challenge_probe probe/designs.cpp probe/probe.cpp)
target_link_libraries(orrery_challenge_probe PRIVATE orrery_teaching)
orrery_compile(orrery_challenge_probe cold)
orrery_tests_need(orrery_challenge_probe)

set(probe ORRERY_PROBE=$<TARGET_FILE:orrery_challenge_probe>)
orrery_python_test("challenge: shipped" shipped_test.py ENVIRONMENT ${probe} ORRERY_SEEDS=1 ORRERY_DESIGNS=4)
orrery_long_test("challenge: shipped")
orrery_python_test("challenge: variations" variations_test.py ENVIRONMENT ${probe})
orrery_python_test("challenge: cases" cases_test.py ENVIRONMENT ${probe})
orrery_python_test("challenge: 200 random designs" shipped_test.py ARGUMENTS -k random_designs
  ENVIRONMENT ${probe} ORRERY_DESIGNS=200)
orrery_long_test("challenge: 200 random designs" nightly)
foreach(seeds 1..50 51..100 101..150 151..200)
  orrery_python_test("challenge: the solutions at seeds ${seeds}" shipped_test.py ARGUMENTS -k solutions_pass
    ENVIRONMENT ${probe} ORRERY_SEEDS=${seeds})
  orrery_long_test("challenge: the solutions at seeds ${seeds}" nightly)
endforeach()
