set(CMAKE_AUTOMOC ON)

# Qt must not enter the benchmarks of the engine: a program of its own.
add_executable(orrery_window_bench main.cpp click.cpp frames.cpp long_run.cpp open_window.cpp ../run_file.cpp
                                   ../side_by_side.cpp)
set_target_properties(orrery_window_bench PROPERTIES UNITY_BUILD OFF)  # they have names in common
target_include_directories(orrery_window_bench PRIVATE ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(orrery_window_bench PRIVATE orrery_gui orrery_locations benchmark::benchmark)
