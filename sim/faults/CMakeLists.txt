orrery_library(faults
  LINKS orrery_core)
