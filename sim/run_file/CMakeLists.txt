orrery_library(run_file
  LINKS orrery_run
  PRIVATE_LINKS SQLite::SQLite3)
