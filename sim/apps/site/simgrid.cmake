# SimGrid 3.32 without MPI, the model checker and the assembly code that switches contexts: Orrery creates no actor.
set(simgrid ${deps}/simgrid)

block()
  foreach(feature HAVE_UNISTD_H HAVE_GETTIMEOFDAY HAVE_NANOSLEEP HAVE_SYSCONF HAVE_VASPRINTF HAVE_MMAP
                  SIMGRID_HAVE_MALLOCATOR)
    set(${feature} 1)
  endforeach()
  set(CMAKE_INSTALL_PREFIX /)  # SimGrid compiles it in
  set(PTH_STACKGROWTH -1)
  set(SIMGRID_VERSION_MAJOR 3)
  set(SIMGRID_VERSION_MINOR 32)
  set(SIMGRID_VERSION_PATCH 0)
  configure_file(${simgrid}/include/simgrid/config.h.in ${generated}/simgrid/config.h)
  configure_file(${simgrid}/include/simgrid/version.h.in ${generated}/simgrid/version.h)
  configure_file(${simgrid}/src/internal_config.h.in ${generated}/src/internal_config.h)
endblock()

file(READ ${simgrid}/tools/cmake/DefinePackages.cmake packages)
string(REGEX MATCHALL "\nset\\(((XBT|SURF|SIMIX|S4U|SIMGRID|TRACING)_SRC|MC_SRC_BASE)[^)]*" packages "${packages}")
string(REGEX MATCHALL "src/[^ \n]+[.]c(pp)?" sources "${packages}")
list(FILTER sources EXCLUDE REGEX "automaton|memory_map|parmap|xbt_replay|Context(Raw|Swapped)")
list(TRANSFORM sources PREPEND ${simgrid}/)

web_library(simgrid PkgConfig::simgrid ${simgrid}/include ${sources})
target_compile_options(web_simgrid PRIVATE -Oz)  # every visitor downloads it, but most runs hardly use it
target_include_directories(web_simgrid PRIVATE ${generated} ${simgrid} ${simgrid}/src/include ${simgrid}/src/smpi/include)
target_link_libraries(web_simgrid PRIVATE Boost::headers)
target_compile_options(web_simgrid PRIVATE -fno-strict-aliasing)
target_compile_definitions(web_simgrid PRIVATE _GNU_SOURCE)

# Each file declares its default log category under the same static name, so a unit must rename it.
set_target_properties(web_simgrid PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 40 UNITY_BUILD_UNIQUE_ID FILE_ID
  UNITY_BUILD_CODE_BEFORE_INCLUDE "#define _simgrid_log_category__default FILE_ID")
list(FILTER sources INCLUDE REGEX "[.]c$|/xbt_main[.]cpp$")
set_source_files_properties(${sources} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
