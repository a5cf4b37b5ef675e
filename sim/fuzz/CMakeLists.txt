orrery_library(fuzz
  LINKS orrery_run orrery_experiment)
