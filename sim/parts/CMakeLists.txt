file(GLOB moves RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} */*moves.cpp)  # sim/study/moves compiles them
orrery_library(services hot EXCEPT ${moves}
  LINKS orrery_kit
  PRIVATE_LINKS PkgConfig::sleef PkgConfig::xxhash)
orrery_unit(orrery_services components .)
orrery_unit(orrery_services calls ^calls/)
