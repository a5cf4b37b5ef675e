orrery_library(program COLD LINKS orrery_services)
orrery_unit(orrery_program all .)
