orrery_tests(export
  SOURCES call_settings_test.cpp resilience4j_waits_test.cpp run_formats_test.cpp settings_complete_test.cpp
          page_data_test.cpp page_browser_test.cpp yaml_text_test.cpp changed_policies_test.cpp call_limits_test.cpp
  LINKS orrery_bridges yaml-cpp)

orrery_python_test("export: nginx runs the exported configuration" nginx_test.py)
set_tests_properties("export: nginx runs the exported configuration" PROPERTIES TIMEOUT 600)
orrery_long_test("export: nginx runs the exported configuration")

orrery_python_test("export: traces as OTLP" otlp_test.py)
orrery_python_test("export: a moment as SVG" svg_test.py)
orrery_python_test("export: the instances of random deployments" instances_test.py)
orrery_python_test("export: a course site" course_site_test.py)

foreach(part files browser)
  orrery_python_test("export: lessons, ${part}" lesson_${part}_test.py)
  set_tests_properties("export: lessons, ${part}" "export: lessons, ${part} (long)" PROPERTIES TIMEOUT 900)
endforeach()

orrery_python_test("export: the size of every page" page_size_test.py)
set_tests_properties("export: the size of every page" PROPERTIES TIMEOUT 3600)
orrery_long_test("export: the size of every page" nightly)
