foreach(name lesson_file shipped_lessons)
  orrery_python_test("lesson: ${name}" ${name}_test.py)
endforeach()
