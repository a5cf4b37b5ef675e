foreach(name block_scalars logs platforms scenarios tables totals unknown_kind)
  orrery_python_test("input: ${name}" ${name}_test.py)
endforeach()
