# A pattern is one folder.
file(GLOB patterns RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS */*.cpp */*/*.cpp)
orrery_library(patterns COLD SOURCES services.cpp ${patterns} LINKS orrery_services
  PRIVATE_LINKS nlohmann_json::nlohmann_json)
foreach(pattern cqrs leader_election publish_subscribe sharding program)
  orrery_unit(orrery_patterns ${pattern} ^${pattern}/)
endforeach()
# Raft's rules have the most tests that need no whole run, so a change should reach them quickly.
orrery_unit(orrery_patterns raft ^leader_election/raft)

# The tables are separate libraries, so that a test program can link its own.
orrery_library(pattern_table COLD SOURCES patterns.cpp LINKS orrery_patterns)
orrery_library(alias_table COLD SOURCES alias_table.cpp)
orrery_library(registry COLD SOURCES registry.cpp aliases.cpp LINKS orrery_pattern_table orrery_alias_table)
