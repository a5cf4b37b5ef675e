orrery_library(experiment
  LINKS orrery_run orrery_run_file
  PRIVATE_LINKS Boost::headers PkgConfig::xxhash SQLite::SQLite3)
