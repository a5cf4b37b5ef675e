orrery_library(builder cold LINKS orrery_moves)
