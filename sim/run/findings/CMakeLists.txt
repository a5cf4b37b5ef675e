orrery_library(findings warm LINKS orrery_scenario nlohmann_json::nlohmann_json)
