# What help, `list` and completion need in the first build.
orrery_sources(catalog cold "(^|/)catalog[.]cpp$")
orrery_library(catalog LINKS orrery_study_catalog)

orrery_sources(challenge cold ^challenge/)
orrery_sources(lesson scene ^lesson/)
orrery_sources(page scene ^page/ LINKS orrery_player)
if(EMSCRIPTEN)
  string(JOIN | grader design_file exercise grade grade_design grade_report revision sandbox_web stage_runs unpack_web
    wrong_request)
  orrery_sources(exercise cold "^exercise/(${grader})[.]cpp$")
else()
  pkg_check_modules(seccomp REQUIRED IMPORTED_TARGET libseccomp)
  pkg_check_modules(archive REQUIRED IMPORTED_TARGET libarchive)
  orrery_sources(exercise cold ^exercise/ LINKS PkgConfig::archive PkgConfig::seccomp libcsv)
  orrery_sources(class_report cold ^class_report/)
  orrery_sources(course cold .)
endif()
orrery_library(LINKS orrery_teaching_catalog orrery_study)
