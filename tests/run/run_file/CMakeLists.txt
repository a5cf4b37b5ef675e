orrery_tests(run_file
  SOURCES causes_test.cpp damaged_file_test.cpp diff_test.cpp format_test.cpp frame_test.cpp json_text_test.cpp looks_test.cpp
          older_spans_test.cpp packed_test.cpp pending_timers_test.cpp reading_test.cpp released_verdicts_test.cpp
          writer_test.cpp
  LINKS orrery_run rapidcheck SQLite3::SQLite3 ZLIB::ZLIB)

add_library(limited_file_system MODULE limited_file_system.cpp)
orrery_python_test("run_file: file systems" file_systems_test.py
  ENVIRONMENT ORRERY_LIMITED_FILE_SYSTEM=$<TARGET_FILE:limited_file_system>)
orrery_python_test("run_file: packed files" packed_test.py)
orrery_python_test("run_file: the fields of events" fields_test.py)
