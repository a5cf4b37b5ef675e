file(GLOB exercises CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/scenarios/exercises/*/exercise.yaml)
list(FILTER exercises EXCLUDE REGEX /sharded-store/)  # tested in course_project
foreach(file ${exercises})
  cmake_path(GET file PARENT_PATH folder)
  cmake_path(GET folder FILENAME pattern)
  orrery_python_test("exercises: ${pattern}" exercises_test.py ARGUMENTS ${pattern})
endforeach()

orrery_python_test("exercises: checks" checks_test.py)
orrery_python_test("exercises: lazy programs" lazy_test.py)
orrery_python_test("exercises: the request that went wrong" wrong_request_test.py)

# Too long for the other tests.
add_custom_target(exercise_seeds
  COMMAND ${CMAKE_COMMAND} -E env ORRERY_PROGRAM=$<TARGET_FILE:orrery>
          ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/seeds.py 200
  DEPENDS orrery-tools USES_TERMINAL)
add_custom_target(exercise_mutants
  COMMAND ${CMAKE_COMMAND} -E env ORRERY_PROGRAM=$<TARGET_FILE:orrery>
          ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/mutation.py ${CMAKE_CURRENT_BINARY_DIR}/mutants
  DEPENDS orrery-tools USES_TERMINAL)
