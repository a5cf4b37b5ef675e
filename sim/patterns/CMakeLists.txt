# A pattern is one folder.
file(GLOB patterns RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS */*.cpp */*/*.cpp)
orrery_library(patterns SOURCES services.cpp ${patterns} LINKS orrery_services
  PRIVATE_LINKS nlohmann_json::nlohmann_json)

# The tables are separate libraries, so that a test program can link its own.
orrery_library(pattern_table SOURCES patterns.cpp LINKS orrery_patterns)
orrery_library(alias_table SOURCES alias_table.cpp)
orrery_library(registry SOURCES registry.cpp aliases.cpp LINKS orrery_pattern_table orrery_alias_table)
