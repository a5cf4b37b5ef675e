add_executable(example_store ${PROJECT_SOURCE_DIR}/scenarios/exercises/examples/store.cpp)
target_link_libraries(example_store PRIVATE nlohmann_json::nlohmann_json)
target_compile_options(example_store PRIVATE -O0)  # it compiles for longer than it runs

set(programs ORRERY_EXAMPLE_STORE=$<TARGET_FILE:example_store>)
if(ORRERY_GUI)
  list(APPEND programs ORRERY_WINDOW=$<TARGET_FILE:orrery_window>)
  orrery_tests_need(orrery_window)
endif()
foreach(name commands judging mistakes nodes)
  orrery_python_test("program: ${name}" ${name}_test.py ENVIRONMENT ${programs})
endforeach()
