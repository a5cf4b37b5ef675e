orrery_library(faults
  SOURCES fault_effects.cpp fault_example.cpp fault_schedule.cpp fault_times.cpp fault_verbs.cpp instant.cpp nemesis.cpp
          nemesis_profiles.cpp rolling_restart.cpp selector.cpp selector_text.cpp
  LINKS orrery_core)
