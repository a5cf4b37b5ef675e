find_package(Python3 3.9 REQUIRED)
foreach(name lesson_file shipped_lessons)
  add_test(NAME "lesson: ${name}" COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py)
  set_tests_properties("lesson: ${name}" PROPERTIES
    ENVIRONMENT "ORRERY_PROGRAM=$<TARGET_FILE:orrery>;PYTHONPATH=${PROJECT_SOURCE_DIR}/tests/compatibility")
endforeach()
