orrery_library(core
  LINKS fmt::fmt tl::expected
  PRIVATE_LINKS PkgConfig::sleef)
