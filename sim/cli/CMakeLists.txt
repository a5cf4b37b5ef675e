# A library for everything but main(), so that its parts can be tested.
orrery_library(cli cold
  LINKS orrery_frontend orrery_reference
  PRIVATE_LINKS orrery_run_file orrery_services CLI11::CLI11)
orrery_unit(orrery_cli all .)

add_executable(orrery main.cpp)
target_link_libraries(orrery PRIVATE orrery_cli)
