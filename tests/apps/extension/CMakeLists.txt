# The example of docs/project/development.md. Its table of patterns is found before that of the library.
add_library(load_shedder OBJECT load_shedder.cpp patterns.cpp)
orrery_compile(load_shedder test)

add_executable(orrery_with_shedder ${PROJECT_SOURCE_DIR}/sim/apps/cli/main.cpp)
target_link_libraries(orrery_with_shedder PRIVATE load_shedder orrery_apps_first)

orrery_tests(extension
  SOURCES extension_test.cpp ../../run/composition/contracts.cpp ../../run/composition/examples.cpp ../../run/composition/observed_run.cpp
  LINKS load_shedder orrery_run)
orrery_tests_need(orrery_with_shedder)
