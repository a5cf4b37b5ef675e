orrery_library(explain cold LINKS orrery_run orrery_moves)
