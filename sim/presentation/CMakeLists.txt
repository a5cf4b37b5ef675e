orrery_library(presentation COLD LINKS orrery_run_file)
