orrery_sources(screens cold .)
orrery_library(LINKS orrery_bridges)
