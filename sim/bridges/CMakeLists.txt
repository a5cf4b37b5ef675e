# What help, `list` and completion need in the first build.
orrery_sources(catalog cold "/catalog[.]cpp$")
orrery_library(catalog LINKS orrery_teaching_catalog)

orrery_sources(traces scene ^export/traces/)
orrery_sources(export scene ^export/)
# This code handles every byte and every span of a recording. The browser's module must stay small.
set(span_profile hot)
if(EMSCRIPTEN)
  set(span_profile cold)
endif()
foreach(part reading cleaning)
  orrery_sources(${part} ${span_profile} ^trace_import/${part}/)
endforeach()
foreach(part fit limits model)
  orrery_sources(${part} cold ^trace_import/${part}/ LINKS PkgConfig::sleef)
endforeach()
orrery_sources(trace_import cold .)
orrery_library(LINKS orrery_bridges_catalog orrery_teaching)
