orrery_sources(faults warm ^faults/)

# The files that call SimGrid form a module (simgrid_module.h), which calls back into the program. Without unity builds,
# the linker would leave out the files that only the module needs.
if(EMSCRIPTEN OR NOT CMAKE_UNITY_BUILD OR CMAKE_CXX_FLAGS MATCHES "-fsanitize")
  orrery_sources(world hot . LINKS libpugixml PkgConfig::simgrid PkgConfig::sleef)
  orrery_library(LINKS orrery_base)
  return()
endif()

set(callers bulk.cpp simgrid_engine.cpp simgrid_entry.cpp simgrid_model.cpp simgrid_platform.cpp simgrid_probe.cpp
  simgrid_routes.cpp)
list(REMOVE_ITEM sources_left ${callers})
add_library(orrery-simgrid MODULE ${callers})
target_link_libraries(orrery-simgrid PRIVATE orrery_warm_flags PkgConfig::simgrid)
set_target_properties(orrery-simgrid PROPERTIES PREFIX "" LIBRARY_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/sim/tools)

orrery_sources(world hot . LINKS libpugixml PkgConfig::sleef ${CMAKE_DL_LIBS})
target_compile_definitions(orrery_engine.world PRIVATE ORRERY_SIMGRID_MODULE="$<TARGET_FILE_NAME:orrery-simgrid>")
orrery_library(LINKS orrery_base)
target_link_options(orrery_engine INTERFACE -rdynamic)
add_dependencies(orrery_engine orrery-simgrid)
