orrery_tests(input SOURCES samples_test.cpp trace_test.cpp LINKS orrery_base)

foreach(name block_scalars logs percentiles platforms python_files request_rows scenarios tables totals unknown_kind)
  orrery_python_test("input: ${name}" ${name}_test.py)
endforeach()
