find_package(benchmark REQUIRED)

add_executable(orrery_bench batch.cpp bench_main.cpp event_log.cpp memory.cpp phold.cpp program_node.cpp
                            raft_actors.cpp raft_world.cpp run_file.cpp side_by_side.cpp warm_run.cpp)
target_include_directories(orrery_bench PRIVATE ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(orrery_bench PRIVATE orrery_study PkgConfig::simgrid
                                           benchmark::benchmark)
target_link_libraries(orrery_bench PRIVATE orrery_hot_flags orrery_locations)
target_precompile_headers(orrery_bench REUSE_FROM orrery_hot_headers)

# Debian has ns-3; on other systems the comparison with it is left out.
find_library(ns3_core ns3-core)
find_path(ns3_headers ns3/simulator.h)
if(ns3_core AND ns3_headers)
  target_sources(orrery_bench PRIVATE peers.cpp)
  target_link_libraries(orrery_bench PRIVATE ${ns3_core})
  target_compile_definitions(orrery_bench PRIVATE ORRERY_HAS_NS3)

  add_executable(orrery_ns3_links ns3_links.cpp)
  target_link_libraries(orrery_ns3_links PRIVATE ${ns3_core} ns3-network ns3-internet ns3-point-to-point
                                                 ns3-traffic-control)
  # In ns-3 3.37, singleton.h is not valid C++20.
  set_target_properties(orrery_ns3_links PROPERTIES CXX_STANDARD 17)
  add_dependencies(orrery_ns3_links orrery)
  if(CMAKE_SYSTEM_NAME STREQUAL "Linux")
    add_executable(orrery_linux_links linux_links.cpp)
    add_dependencies(orrery_ns3_links orrery_linux_links)
  endif()
else()
  add_custom_target(orrery_ns3_links COMMAND ${CMAKE_COMMAND} -E echo "error: this comparison needs ns-3"
                                     COMMAND ${CMAKE_COMMAND} -E false)
endif()

add_custom_target(orrery_benchmarks DEPENDS orrery-tools orrery_bench)

# The window is measured where it is built.
if(ORRERY_GUI)
  add_subdirectory(window)
  add_dependencies(orrery_benchmarks orrery_window_bench)
endif()
