orrery_library(output cold LINKS orrery_core PRIVATE_LINKS PkgConfig::xxhash)
