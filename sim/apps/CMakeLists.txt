list(FILTER sources_left EXCLUDE REGEX "^site/|main[.]cpp$")

# What the commands, the window and the page share.
orrery_sources(common cold ^cli/common/)
# Reads a command line by a command's declaration. The window does that too.
orrery_sources(dispatch cold ^cli/dispatch/ NATIVE LINKS CLI11::CLI11)
orrery_library(common LINKS orrery_bridges_catalog)

# Only the WebAssembly module (site) links it.
orrery_sources(web scene ^web/)
orrery_library(web LINKS orrery_apps_common orrery_screens)
if(EMSCRIPTEN)
  return()
endif()

# The table with every declaration, and the commands that a first run needs.
orrery_sources(first cold "^cli/((describe|help|inspect|run|script|validate)/|[^/]*$)")
orrery_library(first LINKS orrery_apps_common)

# The other commands. The table's references to them are weak, so the linker must be told to take them.
orrery_sources(tools scene .)
orrery_library(tools LINKS orrery_apps_first orrery_bridges)
add_library(orrery_apps INTERFACE)
target_link_libraries(orrery_apps INTERFACE $<LINK_LIBRARY:WHOLE_ARCHIVE,orrery_apps_tools>)

add_executable(orrery cli/main.cpp)
target_link_libraries(orrery PRIVATE orrery_apps_first)

# An object of its own, so that tests can link the whole command with other tables.
add_library(orrery_tools_main OBJECT cli/tools_main.cpp)
target_link_libraries(orrery_tools_main PUBLIC orrery_apps)
orrery_compile(orrery_tools_main cold)

add_executable(orrery-tools)
target_link_libraries(orrery-tools PRIVATE orrery_tools_main)
add_dependencies(orrery-tools orrery)

# The programs find each other by the same relative paths as in an installation (base/input/installation.h).
set_target_properties(orrery PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/sim/cli)
set_target_properties(orrery-tools PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/sim/tools)
