# This code handles every byte and every span of a recording. The browser's module must stay small.
file(GLOB span_sources RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS reading/*.cpp cleaning/*.cpp)
set(span_profile hot)
if(EMSCRIPTEN)
  set(span_profile cold)
endif()
orrery_library(import_spans ${span_profile} SOURCES ${span_sources} LINKS orrery_core PRIVATE_LINKS orrery_input)

orrery_library(import cold EXCEPT catalog.cpp ${span_sources}
  LINKS orrery_import_spans orrery_run
  PRIVATE_LINKS orrery_export orrery_command_common PkgConfig::sleef)
