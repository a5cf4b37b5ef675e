find_package(Python3 3.9 REQUIRED)

foreach(name installation layers manual message_counts request_counts script)
  add_test(NAME "project: ${name}" COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/${name}.py)
  set_tests_properties("project: ${name}" PROPERTIES
    ENVIRONMENT "ORRERY_BUILD=${PROJECT_BINARY_DIR};ORRERY_GUI=$<BOOL:${ORRERY_GUI}>")
endforeach()
