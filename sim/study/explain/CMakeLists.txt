orrery_library(explain cold LINKS orrery_trials PRIVATE_LINKS orrery_editing)
