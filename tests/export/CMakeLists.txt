orrery_tests(export
  SOURCES call_settings_test.cpp resilience4j_waits_test.cpp run_formats_test.cpp settings_complete_test.cpp
          page_data_test.cpp page_browser_test.cpp
  LINKS orrery_export orrery_patterns orrery_services yaml-cpp)

find_package(Python3 3.9 REQUIRED)
add_test(NAME "export: nginx runs the exported configuration"
  COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/nginx_test.py)
set_tests_properties("export: nginx runs the exported configuration" PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 600
  ENVIRONMENT "ORRERY_PROGRAM=$<TARGET_FILE:orrery>;PYTHONPATH=${PROJECT_SOURCE_DIR}/tests/compatibility")
add_dependencies(export_tests orrery)

foreach(part files browser)
  add_test(NAME "export: lessons, ${part}"
    COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/lesson_${part}_test.py)
  set_tests_properties("export: lessons, ${part}" PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 900
    ENVIRONMENT "ORRERY_PROGRAM=$<TARGET_FILE:orrery>;PYTHONPATH=${PROJECT_SOURCE_DIR}/tests/compatibility")
endforeach()
