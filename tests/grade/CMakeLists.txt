foreach(name grade packaging sandbox)
  orrery_python_test("grade: ${name}" ${name}_test.py)
endforeach()
