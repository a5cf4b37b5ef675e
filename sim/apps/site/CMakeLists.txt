# The WebAssembly module. docs/project/development.md describes this build.
enable_language(C)
include(libraries.cmake)
include(simgrid.cmake)

# Emscripten compiles libc++ without inlining, which it leaves to wasm-opt. That pass is not run here (see below), so
# these files replace the library's members.
set(libcxx ${ORRERY_WEB_DEPS}/emscripten/share/emscripten/system/lib/libcxx/src)
add_library(web_libcxx OBJECT ${libcxx}/algorithm.cpp ${libcxx}/new.cpp ${libcxx}/string.cpp)
target_include_directories(web_libcxx PRIVATE ${libcxx})
target_compile_options(web_libcxx PRIVATE -w -O2 -D_LIBCPP_BUILDING_LIBRARY -DLIBCXX_BUILDING_LIBCXXABI)
set_target_properties(web_libcxx PROPERTIES UNITY_BUILD OFF)

add_executable(orrery_module entry.cpp)
target_link_libraries(orrery_module PRIVATE orrery_apps_web web_libcxx)
file(GLOB_RECURSE scenarios CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/scenarios/*)
set_target_properties(orrery_module PROPERTIES
  OUTPUT_NAME orrery RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/module LINK_DEPENDS "${scenarios}")
# Above -O1 the link runs all passes of wasm-opt, which take minutes and need a newer Binaryen than Debian 12's.
target_link_options(orrery_module PRIVATE -O1 -fwasm-exceptions --no-entry -Wno-version-check -sWASM_BIGINT
  -Wl,--compress-relocations,--strip-all
  -sMODULARIZE -sEXPORT_NAME=createOrrery -sENVIRONMENT=web,worker,node -sDYNAMIC_EXECUTION=0
  -sEXPORTED_FUNCTIONS=_orrery_call,_malloc,_free -sEXPORTED_RUNTIME_METHODS=FS,stringToNewUTF8,UTF8ToString
  -sALLOW_MEMORY_GROWTH -sMAXIMUM_MEMORY=2GB -sSTACK_SIZE=8MB)
# The linker cannot merge equal or similar functions, of which templates make many. The passes before that make more of
# them equal, and help the compression. The later ones fold constants into the offsets of loads, which is valid
# because no data lies below address 1024, and inline small functions with one caller. Together they take a minute or
# two.
add_custom_command(TARGET orrery_module POST_BUILD
  COMMAND wasm-opt --enable-exception-handling --enable-sign-ext --enable-mutable-globals
    --shrink-level 1 --duplicate-function-elimination
    --dae --simplify-locals --vacuum --remove-unused-names --remove-unused-brs --merge-blocks --optimize-instructions
    --coalesce-locals --reorder-locals --vacuum
    --duplicate-function-elimination --merge-similar-functions --remove-unused-module-elements
    --precompute --rse --vacuum --remove-unused-brs --optimize-instructions --duplicate-function-elimination
    --low-memory-unused --optimize-added-constants-propagate --simplify-locals --vacuum --coalesce-locals
    --reorder-locals --vacuum
    --one-caller-inline-max-function-size 40 --always-inline-max-function-size 2 --inlining
    --remove-unused-module-elements --remove-unused-brs --remove-unused-names --merge-blocks --simplify-locals --vacuum
    --coalesce-locals --reorder-locals --vacuum
    --generate-stack-ir --optimize-stack-ir orrery.wasm -o orrery.wasm
  WORKING_DIRECTORY ${PROJECT_BINARY_DIR}/module)

# The page adds the public files of a course's exercises and challenges. Their folders may also hold solutions.
# The recordings are too large for the module, and each lesson is a page that has its own scenarios.
file(GLOB embedded CONFIGURE_DEPENDS RELATIVE ${PROJECT_SOURCE_DIR} ${PROJECT_SOURCE_DIR}/scenarios/*)
list(REMOVE_ITEM embedded scenarios/challenges scenarios/exercises scenarios/lessons scenarios/traces)
target_link_options(orrery_module PRIVATE "--exclude-file=*.solutions.yaml")
foreach(part ${embedded})
  target_link_options(orrery_module PRIVATE "--embed-file=${PROJECT_SOURCE_DIR}/${part}@/share/orrery/${part}")
endforeach()
