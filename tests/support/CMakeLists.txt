# The tests and the benchmarks link this library. No other target may have an absolute path in a definition.
add_library(orrery_locations STATIC EXCLUDE_FROM_ALL locations.cpp)
target_include_directories(orrery_locations PUBLIC ${PROJECT_SOURCE_DIR}/tests)
target_compile_definitions(orrery_locations PRIVATE ORRERY_SOURCE_FOLDER="${PROJECT_SOURCE_DIR}"
  ORRERY_BUILD_FOLDER="${PROJECT_BINARY_DIR}" ORRERY_PROGRAM_FILE="$<TARGET_FILE:orrery>")
