# The only folder that sees SimGrid. The files that call it form a module (simgrid_module.h), which calls back into the
# program. Without unity builds, the linker would leave out the files that only the module needs.
if(EMSCRIPTEN OR NOT CMAKE_UNITY_BUILD OR CMAKE_CXX_FLAGS MATCHES "-fsanitize")
  orrery_library(engine hot LINKS orrery_core PRIVATE_LINKS orrery_input libpugixml PkgConfig::simgrid PkgConfig::sleef)
  return()
endif()

set(callers bulk.cpp simgrid_engine.cpp simgrid_entry.cpp simgrid_model.cpp simgrid_platform.cpp simgrid_probe.cpp
  simgrid_routes.cpp)
add_library(orrery-simgrid MODULE ${callers})
target_link_libraries(orrery-simgrid PRIVATE orrery_warm_flags PkgConfig::simgrid)
set_target_properties(orrery-simgrid PROPERTIES PREFIX "" LIBRARY_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/sim/tools)

orrery_library(engine hot EXCEPT ${callers} LINKS orrery_core
  PRIVATE_LINKS orrery_input libpugixml PkgConfig::sleef ${CMAKE_DL_LIBS})
target_compile_definitions(orrery_engine PRIVATE ORRERY_SIMGRID_MODULE="$<TARGET_FILE_NAME:orrery-simgrid>")
target_link_options(orrery_engine INTERFACE -rdynamic)
add_dependencies(orrery_engine orrery-simgrid)
