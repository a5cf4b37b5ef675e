find_package(Python3 3.9 REQUIRED)

orrery_tests(compatibility SOURCES alias_table_test.cpp LINKS orrery_scenario)

# The command line with an alias of every category. Its table replaces the library's when the program is linked.
add_executable(orrery_aliased ${PROJECT_SOURCE_DIR}/sim/cli/main.cpp sample_aliases.cpp)
target_link_libraries(orrery_aliased PRIVATE orrery_cli)

set(programs ORRERY_PROGRAM=$<TARGET_FILE:orrery> ORRERY_ALIASED=$<TARGET_FILE:orrery_aliased>)
if(ORRERY_GUI)
  list(APPEND programs ORRERY_WINDOW=$<TARGET_FILE:orrery_window>)
endif()
foreach(name aliases names results run_files scenarios)
  add_test(NAME "compatibility: ${name}" COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py)
  set_tests_properties("compatibility: ${name}" PROPERTIES ENVIRONMENT "${programs}")
endforeach()
