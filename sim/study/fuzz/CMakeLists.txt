orrery_library(fuzz cold EXCEPT catalog.cpp
  LINKS orrery_run orrery_experiment)
