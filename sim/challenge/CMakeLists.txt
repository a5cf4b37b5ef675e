orrery_library(challenge cold LINKS orrery_builder orrery_frontend)
