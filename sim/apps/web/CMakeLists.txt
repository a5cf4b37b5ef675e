# Only the WebAssembly module (sim/apps/site) links it.
orrery_library(web scene PRIVATE_LINKS orrery_builder orrery_challenge orrery_exercise orrery_explain orrery_export orrery_fuzz
  orrery_import orrery_reference orrery_screens orrery_weak_points)
set_target_properties(orrery_web PROPERTIES EXCLUDE_FROM_ALL ON)
