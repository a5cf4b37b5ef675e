orrery_library(explain COLD LINKS orrery_run)
