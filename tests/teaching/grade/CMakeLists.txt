foreach(name anonymous design feedback grade gradebook growth handout moodle packaging record report sandbox saved_work
    verdict worksheet)
  orrery_python_test("grade: ${name}" ${name}_test.py)
endforeach()
