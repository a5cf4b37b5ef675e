# Sends every compilation through compile.sh if ccache is installed. A profile-guided build is not cached.
find_program(CCACHE ccache)
if(CCACHE AND NOT ORRERY_PGO)
  set(launcher ${CMAKE_CURRENT_LIST_DIR}/compile.sh)
  if(EMSCRIPTEN)
    # emcc adds arguments of its own, so the cache belongs between it and Clang.
    set(launcher EM_COMPILER_WRAPPER=${launcher})
  endif()
  set(CMAKE_CXX_COMPILER_LAUNCHER env ORRERY_SOURCES=${PROJECT_SOURCE_DIR} ORRERY_OBJECTS=${PROJECT_BINARY_DIR}
    ${launcher})
  set(CMAKE_C_COMPILER_LAUNCHER ${CMAKE_CXX_COMPILER_LAUNCHER})
endif()
