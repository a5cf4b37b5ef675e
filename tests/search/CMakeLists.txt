# The tests of sim/fuzz. tests/fuzz fuzzes the file readers, and tests/planted measures what the search finds.
find_package(Python3 3.9 REQUIRED)
foreach(name false_alarms fuzz parts shrink)
  add_test(NAME "search: ${name}" COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py)
  set_tests_properties("search: ${name}" PROPERTIES ENVIRONMENT "ORRERY_PROGRAM=$<TARGET_FILE:orrery>")
endforeach()

add_custom_target(fuzz_cost
  COMMAND Python3::Interpreter -B ${PROJECT_SOURCE_DIR}/tests/bench/fuzz_cost.py $<TARGET_FILE:orrery> USES_TERMINAL)
