orrery_sources(core hot "^(text|core)/" LINKS PkgConfig::sleef utfcpp)
orrery_sources(input warm ^input/ LINKS libcsv libpugixml ZLIB::ZLIB)
orrery_sources(output cold . LINKS PkgConfig::xxhash)
orrery_library(LINKS fmt::fmt tl::expected nlohmann_json::nlohmann_json)

set(version ${CMAKE_CURRENT_BINARY_DIR}/version.cpp)
add_custom_target(orrery_version BYPRODUCTS ${version} VERBATIM COMMENT "Reading the version"
  COMMAND ${CMAKE_COMMAND} -DSOURCE_DIR=${PROJECT_SOURCE_DIR} -DVERSION=${PROJECT_VERSION} -DOUTPUT=${version}
          -P ${CMAKE_CURRENT_SOURCE_DIR}/input/version.cmake)
target_sources(orrery_base PRIVATE ${version})

# Marks the build tree, and leads its programs to the scenarios (input/installation.h).
file(CREATE_LINK ${PROJECT_SOURCE_DIR}/scenarios ${PROJECT_BINARY_DIR}/source-scenarios SYMBOLIC)
