# Debian 13's Emscripten, as fetch.sh unpacks it. It drives the system's clang-19, which Debian 12 has too.
cmake_path(SET ORRERY_WEB_DEPS NORMALIZE ${CMAKE_CURRENT_LIST_DIR}/../../../build/web-deps)
set(emscripten ${ORRERY_WEB_DEPS}/emscripten/share/emscripten)
if(NOT EXISTS ${emscripten}/emcc)
  message(FATAL_ERROR "Emscripten has not been fetched: run ./orrery site")
endif()

find_program(ORRERY_NODE node REQUIRED)
file(CONFIGURE OUTPUT ${emscripten}/.emscripten CONTENT [[
LLVM_ROOT = '/usr/lib/llvm-19/bin'
BINARYEN_ROOT = '/usr'
NODE_JS = ['@ORRERY_NODE@']
CACHE = '@emscripten@/cache'
FROZEN_CACHE = True
]])
include(${emscripten}/cmake/Modules/Platform/Emscripten.cmake)
