orrery_library(lesson scene EXCEPT catalog.cpp LINKS orrery_command_common orrery_presentation
  PRIVATE_LINKS orrery_editing orrery_reference)
