# What help, `list` and completion need from the folders that only orrery-tools links.
orrery_library(catalogs COLD
  SOURCES ../exercise/catalog.cpp ../experiment/catalog.cpp ../experiment/seeds.cpp ../fuzz/catalog.cpp
          ../lesson/catalog.cpp
  LINKS orrery_scenario)
orrery_unit(orrery_catalogs all .)

# A library for everything but main(), so that its parts can be tested.
orrery_library(cli COLD
  LINKS orrery_run orrery_reference
  PRIVATE_LINKS orrery_catalogs orrery_run_file orrery_services CLI11::CLI11)

add_executable(orrery main.cpp)
target_link_libraries(orrery PRIVATE orrery_cli)
