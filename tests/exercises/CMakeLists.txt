find_package(Python3 3.9 REQUIRED)

set(program ORRERY_PROGRAM=$<TARGET_FILE:orrery>)
file(GLOB exercises CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/scenarios/exercises/*/exercise.yaml)
foreach(file ${exercises})
  cmake_path(GET file PARENT_PATH folder)
  cmake_path(GET folder FILENAME pattern)
  add_test(NAME "exercises: ${pattern}"
    COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/exercises_test.py ${pattern})
  set_tests_properties("exercises: ${pattern}" PROPERTIES ENVIRONMENT "${program}")
endforeach()

add_test(NAME "exercises: checks" COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/checks_test.py)
set_tests_properties("exercises: checks" PROPERTIES
  ENVIRONMENT "${program};PYTHONPATH=${PROJECT_SOURCE_DIR}/tests/compatibility")

# Too long for the other tests.
add_custom_target(exercise_seeds
  COMMAND ${CMAKE_COMMAND} -E env ${program} ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/seeds.py 200
  DEPENDS orrery USES_TERMINAL)
