# The glossary is compiled in, because it refers to the names that this build declares.
file(GLOB glossaries RELATIVE ${PROJECT_SOURCE_DIR} CONFIGURE_DEPENDS
  ${PROJECT_SOURCE_DIR}/sim/patterns/*/glossary.yaml ${PROJECT_SOURCE_DIR}/sim/*/glossary.yaml)
foreach(path ${glossaries})
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/${path})
  file(READ ${PROJECT_SOURCE_DIR}/${path} text)
  cmake_path(GET path PARENT_PATH folder)
  cmake_path(GET folder FILENAME folder)
  string(REPLACE "_" "-" pattern ${folder})
  string(APPEND glossary_rows "{\"${path}\", \"${pattern}\", R\"glossary(${text})glossary\"},\n")
endforeach()
configure_file(glossary_files.cpp.in glossary_files.cpp @ONLY)

orrery_library(reference cold LINKS orrery_scenario)
target_sources(orrery_reference PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/glossary_files.cpp)
target_compile_options(orrery_reference PRIVATE -Wno-overlength-strings)
