if(EMSCRIPTEN)
  orrery_library(exercise cold LINKS orrery_fuzz
    SOURCES exercise.cpp grade.cpp grade_report.cpp sandbox_web.cpp unpack_web.cpp wrong_request.cpp)
  return()
endif()

pkg_check_modules(seccomp REQUIRED IMPORTED_TARGET libseccomp)
pkg_check_modules(archive REQUIRED IMPORTED_TARGET libarchive)
orrery_library(exercise cold EXCEPT catalog.cpp LINKS orrery_fuzz
  PRIVATE_LINKS PkgConfig::archive PkgConfig::seccomp libcsv)
