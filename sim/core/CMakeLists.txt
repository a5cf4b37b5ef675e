orrery_library(core
  LINKS orrery_text fmt::fmt tl::expected
  PRIVATE_LINKS PkgConfig::sleef)
