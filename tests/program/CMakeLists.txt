find_package(Python3 3.9 REQUIRED)

add_executable(example_store ${PROJECT_SOURCE_DIR}/scenarios/exercises/examples/store.cpp)
target_link_libraries(example_store PRIVATE nlohmann_json::nlohmann_json)
target_compile_options(example_store PRIVATE -O0)  # it compiles for longer than it runs

set(programs ORRERY_PROGRAM=$<TARGET_FILE:orrery> ORRERY_EXAMPLE_STORE=$<TARGET_FILE:example_store>)
if(ORRERY_GUI)
  list(APPEND programs ORRERY_WINDOW=$<TARGET_FILE:orrery_window>)
endif()
foreach(name commands mistakes nodes)
  add_test(NAME "program: ${name}" COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py)
  set_tests_properties("program: ${name}" PROPERTIES ENVIRONMENT "${programs}")
endforeach()
