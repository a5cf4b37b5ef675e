# What help, `list` and completion need in the first build.
orrery_sources(catalog cold "/catalog[.]cpp$|^experiment/seeds[.]cpp$")
orrery_library(catalog LINKS orrery_run)

if(EMSCRIPTEN)
  list(FILTER sources_left EXCLUDE REGEX ^experiment/slurm/)
endif()
orrery_sources(experiment cold ^experiment/ LINKS Boost::headers SQLite3::SQLite3)
foreach(part builder explain fuzz moves trials)
  orrery_sources(${part} cold ^${part}/)
endforeach()
orrery_sources(weak_points cold .)
orrery_library(LINKS orrery_study_catalog orrery_view)
