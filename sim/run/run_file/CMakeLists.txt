orrery_library(run_file hot
  LINKS orrery_run
  PRIVATE_LINKS SQLite3::SQLite3)
