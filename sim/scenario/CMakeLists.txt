orrery_library(scenario COLD
  LINKS orrery_registry
  PRIVATE_LINKS yaml-cpp nlohmann_json::nlohmann_json)
orrery_unit(orrery_scenario scenario .)
