orrery_library(faults warm
  LINKS orrery_core)
