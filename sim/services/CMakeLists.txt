orrery_library(services
  LINKS orrery_kit
  PRIVATE_LINKS PkgConfig::sleef PkgConfig::xxhash)
