orrery_library(experiment COLD EXCEPT catalog.cpp seeds.cpp
  LINKS orrery_catalogs orrery_output orrery_run orrery_run_file
  PRIVATE_LINKS Boost::headers SQLite::SQLite3)
