# The tests of sim/study/fuzz. tests/fuzz fuzzes the file readers, and tests/study/planted measures what the search finds.
foreach(name false_alarms flaws fuzz harms parts shrink)
  orrery_python_test("search: ${name}" ${name}_test.py)
endforeach()

add_custom_target(fuzz_cost
  COMMAND Python3::Interpreter -B ${PROJECT_SOURCE_DIR}/tests/bench/fuzz_cost.py $<TARGET_FILE:orrery>
  DEPENDS orrery-tools USES_TERMINAL)
