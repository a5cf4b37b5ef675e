orrery_library(scenario
  LINKS orrery_registry
  PRIVATE_LINKS yaml-cpp nlohmann_json::nlohmann_json)
target_compile_definitions(orrery_scenario PRIVATE ORRERY_SCENARIO_DIR="${PROJECT_SOURCE_DIR}/scenarios")
