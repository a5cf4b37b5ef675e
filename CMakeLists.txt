cmake_minimum_required(VERSION 3.25)
project(orrery VERSION 0.2.0 LANGUAGES CXX)

option(ORRERY_TESTS "Build the tests (needs Catch2 and RapidCheck)" OFF)
option(ORRERY_BENCH "Build the benchmarks (needs Google Benchmark)" OFF)
option(ORRERY_FUZZ "Build the fuzzers (needs clang and the flags of the preset fuzz)" OFF)
option(ORRERY_GUI "Build the window (needs Qt 6)" OFF)

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)

find_program(CCACHE ccache)
if(CCACHE)
  set(CMAKE_CXX_COMPILER_LAUNCHER ${CCACHE})
endif()

# To compile each file on its own: -DCMAKE_UNITY_BUILD=OFF.
set(CMAKE_UNITY_BUILD ON CACHE BOOL "Compile the files of a folder as one")

# Determinism: no fused multiply-add that the source did not ask for, on any processor.
# Warnings are errors where CXXFLAGS has -Werror, as in .ci/run: the next compiler warns of something new.
add_compile_options(-ffp-contract=off -Wall -Wextra -Wpedantic -Wshadow -Wnon-virtual-dtor -Woverloaded-virtual)
# An assertion names its file from the root of the sources: equal sources give equal programs, wherever they are built.
add_compile_options(-fmacro-prefix-map=${PROJECT_SOURCE_DIR}/=)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_UNITY_BUILD)
  add_compile_options(-Wno-subobject-linkage)  # a file that another includes is no header here
endif()

# Every run is a process of its own: what is bound before the fork need not be bound again in each of them.
add_link_options(-Wl,-z,now)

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
# libcsv has neither a CMake package nor a pkg-config file.
find_path(LIBCSV_INCLUDE_DIR csv.h REQUIRED)
find_library(LIBCSV_LIBRARY csv REQUIRED)
add_library(libcsv UNKNOWN IMPORTED)
set_target_properties(libcsv PROPERTIES
  IMPORTED_LOCATION ${LIBCSV_LIBRARY} INTERFACE_INCLUDE_DIRECTORIES ${LIBCSV_INCLUDE_DIR})

# The files of a folder are compiled as one: most of the time went into reading the same headers, and functions are inlined
# across them. So names in anonymous namespaces are unique within a folder.
function(orrery_unite_folders target)
  get_target_property(sources ${target} SOURCES)
  foreach(source ${sources})
    cmake_path(GET source PARENT_PATH folder)
    string(MAKE_C_IDENTIFIER "${target}/${folder}" group)
    set_source_files_properties(${source} PROPERTIES UNITY_GROUP ${group})
  endforeach()
  set_target_properties(${target} PROPERTIES UNITY_BUILD_MODE GROUP)
endfunction()

# A folder of sim/ is a library of the same name. Without SOURCES it holds every file in and below the folder, except
# main.cpp. tests/project/layers.py checks which folder may include which.
function(orrery_library name)
  cmake_parse_arguments(arg "" "" "SOURCES;LINKS;PRIVATE_LINKS" ${ARGN})
  if(NOT arg_SOURCES)
    file(GLOB_RECURSE arg_SOURCES RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS *.cpp)
    list(REMOVE_ITEM arg_SOURCES main.cpp)
  endif()
  add_library(orrery_${name} STATIC ${arg_SOURCES})
  target_include_directories(orrery_${name} PUBLIC ${PROJECT_SOURCE_DIR}/sim)
  target_link_libraries(orrery_${name} PUBLIC ${arg_LINKS} PRIVATE ${arg_PRIVATE_LINKS})
  orrery_unite_folders(orrery_${name})
endfunction()

foreach(folder core engine faults kit services patterns scenario run reference run_file presentation lesson experiment
               fuzz exercise export cli)
  add_subdirectory(sim/${folder})
endforeach()

# These run before or after a simulation, never in its loop. Less optimisation shortens a user's first build.
foreach(target orrery_scenario orrery_reference orrery_presentation orrery_lesson orrery_exercise orrery_experiment orrery_export
               orrery_fuzz orrery_cli)
  target_compile_options(${target} PRIVATE $<$<CONFIG:Release>:-O1>)
endforeach()

if(ORRERY_GUI)
  add_subdirectory(gui)
endif()
if(ORRERY_TESTS)
  enable_testing()
  add_subdirectory(tests)
endif()
if(ORRERY_BENCH)
  add_subdirectory(tests/bench)
endif()
if(ORRERY_FUZZ)
  add_subdirectory(tests/fuzz)
endif()

include(install.cmake)
