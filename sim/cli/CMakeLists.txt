# A library for everything but main(), so that its parts can be tested.
orrery_library(cli
  LINKS orrery_run orrery_reference
  PRIVATE_LINKS orrery_exercise orrery_experiment orrery_export orrery_fuzz orrery_run_file orrery_services CLI11::CLI11)

add_executable(orrery main.cpp)
target_link_libraries(orrery PRIVATE orrery_cli)
