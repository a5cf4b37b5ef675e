orrery_library(program COLD NATIVE ^process_tree LINKS orrery_services)
orrery_unit(orrery_program all .)
