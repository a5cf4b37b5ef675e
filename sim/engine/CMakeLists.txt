# The only folder that sees SimGrid.
orrery_library(engine
  LINKS orrery_core
  PRIVATE_LINKS orrery_input PkgConfig::simgrid PkgConfig::sleef)
