orrery_library(scenario
  LINKS orrery_registry
  PRIVATE_LINKS yaml-cpp nlohmann_json::nlohmann_json)
