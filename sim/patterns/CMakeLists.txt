# A pattern is one folder, and one unit. Most of a run's time is in the engine and the services, so the patterns are
# optimised less. Raft is the exception. Its own unit also lets a change reach its rule tests quickly.
file(GLOB patterns RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS */*.cpp */*/*.cpp)
file(GLOB raft RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS leader_election/raft*.cpp)
list(REMOVE_ITEM patterns ${raft})
list(FILTER patterns EXCLUDE REGEX "moves[.]cpp$")  # sim/study/moves compiles them
orrery_library(raft hot SOURCES ${raft} LINKS orrery_services)
orrery_library(patterns warm SOURCES services.cpp ${patterns} LINKS orrery_raft orrery_services)
foreach(pattern cqrs leader_election publish_subscribe sharding)
  orrery_unit(orrery_patterns ${pattern} ^${pattern}/)
endforeach()

# The table is a separate library, so that a test program can link its own.
orrery_library(pattern_table warm SOURCES patterns.cpp LINKS orrery_patterns orrery_program)
file(GLOB presets RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS preset*.cpp)
orrery_library(registry cold SOURCES registry.cpp ${presets} risks.cpp size_limits.cpp
  LINKS orrery_pattern_table)
