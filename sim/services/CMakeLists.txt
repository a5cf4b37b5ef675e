orrery_library(services hot
  LINKS orrery_kit
  PRIVATE_LINKS PkgConfig::sleef PkgConfig::xxhash)
orrery_unit(orrery_services components .)
orrery_unit(orrery_services calls ^calls/)
