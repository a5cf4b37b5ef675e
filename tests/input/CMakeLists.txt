foreach(name platforms scenarios tables totals unknown_kind)
  orrery_python_test("input: ${name}" ${name}_test.py)
endforeach()
