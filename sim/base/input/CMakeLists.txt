orrery_library(input warm
  LINKS orrery_core
  PRIVATE_LINKS libcsv libpugixml ZLIB::ZLIB)

set(version ${CMAKE_CURRENT_BINARY_DIR}/version.cpp)
add_custom_target(orrery_version BYPRODUCTS ${version} VERBATIM COMMENT "Reading the version"
  COMMAND ${CMAKE_COMMAND} -DSOURCE_DIR=${PROJECT_SOURCE_DIR} -DVERSION=${PROJECT_VERSION} -DOUTPUT=${version}
          -P ${CMAKE_CURRENT_SOURCE_DIR}/version.cmake)
target_sources(orrery_input PRIVATE ${version})
set_source_files_properties(${version} PROPERTIES SKIP_PRECOMPILE_HEADERS ON)

# Marks the build tree, and leads its programs to the scenarios (installation.h).
file(CREATE_LINK ${PROJECT_SOURCE_DIR}/scenarios ${PROJECT_BINARY_DIR}/source-scenarios SYMBOLIC)
