orrery_tests(scenario
  SOURCES bad_scenarios_test.cpp broken_scenarios_test.cpp condition_words_test.cpp
          left_out_test.cpp library_test.cpp loader_test.cpp migration_test.cpp nemesis_test.cpp network_test.cpp
          presets_test.cpp schema_test.cpp selectors_test.cpp settings_test.cpp short_forms_test.cpp warnings_test.cpp
          value_marks_test.cpp yaml_edit_test.cpp yaml_patch_test.cpp yaml_tree_test.cpp yaml_writer_test.cpp
          json_edit_test.cpp
  LINKS orrery_scenario nlohmann_json::nlohmann_json yaml-cpp)
orrery_python_test("scenario: own words" own_words_test.py)
orrery_python_test("scenario: idle settings" idle_settings_test.py)
orrery_python_test("scenario: upgrade" upgrade_test.py)
orrery_python_test("scenario: labels" labels_test.py)
orrery_python_test("scenario: percentiles" percentiles_test.py)

add_subdirectory(reference)
