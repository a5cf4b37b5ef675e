orrery_library(kit hot
  LINKS orrery_core orrery_faults
  PRIVATE_LINKS orrery_input PkgConfig::xxhash)
