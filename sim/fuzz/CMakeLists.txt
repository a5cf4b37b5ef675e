orrery_library(fuzz COLD EXCEPT catalog.cpp
  LINKS orrery_run orrery_experiment)
