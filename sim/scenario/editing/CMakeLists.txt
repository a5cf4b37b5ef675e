orrery_library(editing scene LINKS orrery_presentation)
