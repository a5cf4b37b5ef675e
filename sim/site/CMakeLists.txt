# The WebAssembly module. docs/project/site.md describes this build.
enable_language(C)
include(libraries.cmake)
include(simgrid.cmake)

add_executable(orrery_module entry.cpp)
target_link_libraries(orrery_module PRIVATE orrery_web)
file(GLOB_RECURSE scenarios CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/scenarios/*)
set_target_properties(orrery_module PROPERTIES
  OUTPUT_NAME orrery RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/module LINK_DEPENDS "${scenarios}")
# Above -O1 the link runs wasm-opt, which takes minutes and needs a newer Binaryen than Debian 12's.
target_link_options(orrery_module PRIVATE -O1 -fwasm-exceptions --no-entry -Wno-version-check -sWASM_BIGINT
  -Wl,--compress-relocations,--strip-all
  -sMODULARIZE -sEXPORT_NAME=createOrrery -sENVIRONMENT=web,worker,node -sDYNAMIC_EXECUTION=0
  -sEXPORTED_FUNCTIONS=_orrery_call,_malloc,_free -sEXPORTED_RUNTIME_METHODS=FS,stringToNewUTF8,UTF8ToString
  -sALLOW_MEMORY_GROWTH -sMAXIMUM_MEMORY=2GB -sSTACK_SIZE=8MB)

# The page adds the public files of a course's exercises. Their folders may also hold solutions.
file(GLOB embedded CONFIGURE_DEPENDS RELATIVE ${PROJECT_SOURCE_DIR} ${PROJECT_SOURCE_DIR}/scenarios/*)
list(REMOVE_ITEM embedded scenarios/exercises)
foreach(part ${embedded})
  target_link_options(orrery_module PRIVATE "--embed-file=${PROJECT_SOURCE_DIR}/${part}@/share/orrery/${part}")
endforeach()
