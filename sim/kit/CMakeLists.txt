orrery_library(kit
  LINKS orrery_core orrery_faults)
