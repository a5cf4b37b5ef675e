# The policies are those of CMake 4.4. The lower bound is Debian 12's CMake, with which ./orrery sets up a fresh system.
cmake_minimum_required(VERSION 3.25...4.4)
project(orrery VERSION 0.6.0 LANGUAGES CXX)

option(ORRERY_TESTS "Build the tests (needs Catch2 and RapidCheck)" OFF)
option(ORRERY_SEPARATE_TESTS "Compile each file of the tests on its own" OFF)
option(ORRERY_BENCH "Build the benchmarks (needs Google Benchmark)" OFF)
option(ORRERY_FUZZ "Link the fuzzers with libFuzzer (needs clang and the flags of the preset fuzz)" OFF)
option(ORRERY_GUI "Build the window (needs Qt 6)" OFF)

if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 16)
  message(FATAL_ERROR "Orrery needs GCC 16 or Clang 19, but ${CMAKE_CXX_COMPILER} is GCC ${CMAKE_CXX_COMPILER_VERSION}. "
                      "Delete ${PROJECT_BINARY_DIR}, and set CXX to another compiler.")
endif()

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)  # there are none, and the scan would prevent unity builds
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)

# To compile each file on its own: -DCMAKE_UNITY_BUILD=OFF.
set(CMAKE_UNITY_BUILD ON CACHE BOOL "Compile the files of a folder as one")

# Determinism: no fused multiply-add that the source did not ask for, on any processor.
# Warnings are errors where CXXFLAGS has -Werror, as in .ci/run: the next compiler warns of something new.
add_compile_options(-ffp-contract=off -Wall -Wextra -Wpedantic -Wshadow -Wnon-virtual-dtor -Woverloaded-virtual)
# An assertion names its file from the root of the sources: equal sources give equal programs, wherever they are built.
add_compile_options(-fmacro-prefix-map=${PROJECT_SOURCE_DIR}/=)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_UNITY_BUILD)
  add_compile_options(-Wno-subobject-linkage)  # a file that another includes is no header here
  add_compile_options(--param=ggc-min-heapsize=1000000)  # in kB: collecting garbage earlier costs a tenth of the time
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  add_compile_options(-Wno-deprecated-declarations)  # std::stable_sort of libstdc++ 12 calls a deprecated function
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64")
  # By default g++ clears a request or a message with `rep stos`, which takes longer to start than memset to finish.
  add_compile_options(-mstringop-strategy=libcall)
endif()

include(.ci/toolchain/compiler_cache.cmake)

if(EMSCRIPTEN)
  add_compile_options(-fwasm-exceptions -Wno-unused-private-field)  # an X_web.cpp needs few members of its class
  # SimGrid 3.32 and Boost 1.74 use these.
  add_compile_definitions(_LIBCPP_ENABLE_CXX20_REMOVED_TYPE_TRAITS _LIBCPP_ENABLE_CXX17_REMOVED_UNARY_BINARY_FUNCTION)
  add_subdirectory(sim/apps/site)
  include_directories(SYSTEM ${ORRERY_WEB_INCLUDES})
else()
  # Every run is a process of its own: what is bound before the fork need not be bound again in each of them.
  add_link_options(-Wl,-z,now)
  if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
    # The tests are about fifty programs, and lld links each several times as fast.
    include(CheckLinkerFlag)
    check_linker_flag(CXX -fuse-ld=lld ORRERY_HAS_LLD)
    add_link_options($<$<BOOL:${ORRERY_HAS_LLD}>:-fuse-ld=lld>)
  endif()

  find_package(PkgConfig REQUIRED)
  pkg_check_modules(simgrid REQUIRED IMPORTED_TARGET simgrid>=3.32)
  pkg_check_modules(sleef REQUIRED IMPORTED_TARGET sleef)
  pkg_check_modules(xxhash REQUIRED IMPORTED_TARGET libxxhash)
  find_package(fmt REQUIRED)
  find_package(yaml-cpp REQUIRED)
  find_package(CLI11 REQUIRED)
  find_package(nlohmann_json REQUIRED)
  find_package(tl-expected REQUIRED)
  find_package(Boost REQUIRED)
  find_package(SQLite3 REQUIRED)
  if(NOT TARGET SQLite3::SQLite3)
    add_library(SQLite3::SQLite3 ALIAS SQLite::SQLite3)  # its name in Debian's CMake
  endif()
  find_package(ZLIB REQUIRED)
  # libcsv has neither a CMake package nor a pkg-config file.
  find_path(LIBCSV_INCLUDE_DIR csv.h REQUIRED)
  find_library(LIBCSV_LIBRARY csv REQUIRED)
  add_library(libcsv UNKNOWN IMPORTED)
  set_target_properties(libcsv PROPERTIES
    IMPORTED_LOCATION ${LIBCSV_LIBRARY} INTERFACE_INCLUDE_DIRECTORIES ${LIBCSV_INCLUDE_DIR})
  # The target in utfcpp's own package has another name in each major version.
  find_path(UTFCPP_INCLUDE_DIR utf8cpp/utf8.h REQUIRED)
  add_library(utfcpp INTERFACE IMPORTED)
  target_include_directories(utfcpp INTERFACE ${UTFCPP_INCLUDE_DIR})
  # Each shared library slows the start of every command.
  find_path(PUGIXML_INCLUDE_DIR pugixml.hpp REQUIRED)
  find_library(PUGIXML_LIBRARY NAMES libpugixml.a pugixml REQUIRED)
  add_library(libpugixml UNKNOWN IMPORTED)
  set_target_properties(libpugixml PROPERTIES
    IMPORTED_LOCATION ${PUGIXML_LIBRARY} INTERFACE_INCLUDE_DIRECTORIES ${PUGIXML_INCLUDE_DIR})
endif()

include(targets.cmake)

include(profiles.cmake)

# A folder includes and links only those before it.
foreach(folder base engine parts patterns scenario run view study teaching bridges screens apps)
  orrery_folder(${folder})
endforeach()

if(ORRERY_GUI)
  add_subdirectory(gui)
endif()
if(ORRERY_SEPARATE_TESTS)
  set(CMAKE_UNITY_BUILD OFF)
endif()
if(ORRERY_TESTS OR ORRERY_BENCH)
  add_subdirectory(tests/support)
endif()
if(ORRERY_TESTS)
  enable_testing()
  add_subdirectory(tests)
endif()
if(ORRERY_BENCH)
  add_subdirectory(tests/bench)
endif()
if(ORRERY_FUZZ AND NOT ORRERY_TESTS)
  add_subdirectory(tests/fuzz)
endif()

if(NOT EMSCRIPTEN)
  include(install.cmake)
endif()
