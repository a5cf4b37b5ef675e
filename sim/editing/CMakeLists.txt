orrery_library(editing COLD LINKS orrery_presentation)
