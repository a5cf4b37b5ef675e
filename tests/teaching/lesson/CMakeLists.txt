orrery_tests(lesson SOURCES catalog_test.cpp LINKS orrery_apps_common)

foreach(name format_errors lesson_file shipped_lessons)
  orrery_python_test("lesson: ${name}" ${name}_test.py)
endforeach()
