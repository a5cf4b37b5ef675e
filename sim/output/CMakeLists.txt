orrery_library(output COLD LINKS orrery_core PRIVATE_LINKS PkgConfig::xxhash)
