# Moves are declared beside their patterns, but compiled here, because the first build does not need them.
file(GLOB sources RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS
  *.cpp ../../patterns/*/*moves.cpp ../../services/*/*moves.cpp)
orrery_library(moves cold SOURCES ${sources} LINKS orrery_editing)
orrery_unit(orrery_moves all .)
