foreach(name format_errors lesson_file shipped_lessons)
  orrery_python_test("lesson: ${name}" ${name}_test.py)
endforeach()
