orrery_tests(experiment
  SOURCES batch_test.cpp comparison_test.cpp plan_test.cpp statistics_test.cpp stored_results_test.cpp
  LINKS orrery_experiment)

find_package(Python3 3.9 REQUIRED)
add_library(nfs_flock MODULE nfs_flock.cpp)
foreach(name nfs report slurm store)
  add_test(NAME "experiment: ${name}" COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py)
  set_tests_properties("experiment: ${name}" PROPERTIES
    ENVIRONMENT "ORRERY_PROGRAM=$<TARGET_FILE:orrery>;ORRERY_NFS_FLOCK=$<TARGET_FILE:nfs_flock>")
endforeach()
