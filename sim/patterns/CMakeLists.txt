# A pattern is one folder.
file(GLOB patterns RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS */*.cpp */*/*.cpp)
orrery_library(patterns SOURCES services.cpp ${patterns} LINKS orrery_services)

# The table on its own: a program may bring another.
orrery_library(pattern_table SOURCES patterns.cpp LINKS orrery_patterns)
orrery_library(registry SOURCES registry.cpp LINKS orrery_pattern_table)
