orrery_tests(engine
  SOURCES bulk_activities_test.cpp congestion_window_test.cpp disk_test.cpp event_queue_test.cpp fair_shares_test.cpp
          life_cycle_test.cpp link_sharing_test.cpp
          network_test.cpp node_clock_test.cpp peer_table_test.cpp platform_agreement_test.cpp platform_files_test.cpp platform_specs_test.cpp
          simgrid_loop_test.cpp timers_test.cpp world_on_simgrid_test.cpp world_test.cpp
  LINKS orrery_engine)
# Most cases fork, and each child would load SimGrid again.
target_link_libraries(engine_tests PRIVATE -Wl,--no-as-needed PkgConfig::simgrid)

foreach(folder faults network)
  add_subdirectory(${folder})
endforeach()
