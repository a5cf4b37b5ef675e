orrery_library(text hot LINKS fmt::fmt tl::expected PRIVATE_LINKS utfcpp)
