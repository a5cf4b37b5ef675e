orrery_library(text LINKS fmt::fmt tl::expected)
