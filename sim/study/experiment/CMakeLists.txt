orrery_library(experiment cold EXCEPT catalog.cpp seeds.cpp NATIVE ^slurm/
  LINKS orrery_command_common orrery_output orrery_run orrery_run_file
  PRIVATE_LINKS Boost::headers SQLite3::SQLite3)
orrery_unit(orrery_experiment all .)
