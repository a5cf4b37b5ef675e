file(GLOB sources RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS *.cpp)
orrery_tests(moves SOURCES ${sources} LINKS orrery_study)

add_executable(orrery_offers sweep/offers.cpp)
target_link_libraries(orrery_offers PRIVATE orrery_study)
orrery_compile(orrery_offers cold)
orrery_python_test("moves: offers" sweep/offers_test.py
  ENVIRONMENT ORRERY_OFFERS=$<TARGET_FILE:orrery_offers> ORRERY_SWEEP_RUNNER=$<TARGET_FILE:orrery_sweep>)
orrery_tests_need(orrery_offers orrery_sweep)
