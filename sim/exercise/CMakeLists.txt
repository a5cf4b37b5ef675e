pkg_check_modules(seccomp REQUIRED IMPORTED_TARGET libseccomp)
orrery_library(exercise COLD EXCEPT catalog.cpp LINKS orrery_fuzz PRIVATE_LINKS PkgConfig::seccomp libcsv)
