file(GLOB sources RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS *_test.cpp)
orrery_tests(import SOURCES ${sources} LINKS orrery_bridges ZLIB::ZLIB)
orrery_python_test("import: command" command_test.py)
orrery_python_test("import: dependencies" dependencies_test.py)
orrery_python_test("import: predictions" prediction_test.py)
orrery_python_test("import: random limits" random_limits_test.py)

add_executable(print_recording print_recording.cpp)
target_link_libraries(print_recording PRIVATE orrery_bridges)
orrery_compile(print_recording test)

orrery_tests_need(print_recording)
foreach(name messy random)
  orrery_python_test("import: ${name} spans" ${name}_spans_test.py
    ENVIRONMENT PRINT_RECORDING=$<TARGET_FILE:print_recording>)
endforeach()
orrery_python_test("import: conventions" conventions_test.py
  ENVIRONMENT PRINT_RECORDING=$<TARGET_FILE:print_recording>)
orrery_python_test("import: structure" structure_test.py)
orrery_python_test("import: personal data" personal_data_test.py
  ENVIRONMENT PRINT_RECORDING=$<TARGET_FILE:print_recording>)
orrery_python_test("import: random graphs survive export and import" round_trip_test.py)
orrery_python_test("import: drafts of random applications fit" model_fit_test.py)
