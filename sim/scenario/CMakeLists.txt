orrery_library(scenario cold
  LINKS orrery_input orrery_registry
  PRIVATE_LINKS yaml-cpp nlohmann_json::nlohmann_json)
orrery_unit(orrery_scenario all .)
