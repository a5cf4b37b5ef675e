orrery_tests(experiment
  SOURCES batch_test.cpp chart_test.cpp comparison_test.cpp directions_test.cpp effects_test.cpp
          false_findings_test.cpp optimiser_test.cpp plan_test.cpp statistics_test.cpp stored_results_test.cpp
  LINKS orrery_study)

add_library(nfs_flock MODULE nfs_flock.cpp)
foreach(name answers capacity charts factors first_sentence histograms language links nfs report slurm statsmodels
             steady store tuning tuning_quality studies verdicts)
  orrery_python_test("experiment: ${name}" ${name}_test.py
    ENVIRONMENT ORRERY_NFS_FLOCK=$<TARGET_FILE:nfs_flock>)
endforeach()
orrery_long_test("experiment: statsmodels" nightly)
