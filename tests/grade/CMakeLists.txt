foreach(name design feedback grade gradebook handout packaging record report sandbox saved_work verdict worksheet)
  orrery_python_test("grade: ${name}" ${name}_test.py)
endforeach()
