find_package(Python3 3.9 REQUIRED)
foreach(name grade sandbox)
  add_test(NAME "grade: ${name}" COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py)
  set_tests_properties("grade: ${name}" PROPERTIES SKIP_REGULAR_EXPRESSION "SKIPPED:"
    ENVIRONMENT "ORRERY_PROGRAM=$<TARGET_FILE:orrery>;PYTHONPATH=${PROJECT_SOURCE_DIR}/tests/compatibility")
endforeach()
