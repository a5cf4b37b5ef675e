foreach(name design grade gradebook packaging record sandbox worksheet)
  orrery_python_test("grade: ${name}" ${name}_test.py)
endforeach()
