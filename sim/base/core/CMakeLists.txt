orrery_library(core hot
  LINKS orrery_text fmt::fmt tl::expected
  PRIVATE_LINKS PkgConfig::sleef)
