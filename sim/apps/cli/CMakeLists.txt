# sources_of(VARIABLE FOLDER...)
function(sources_of variable)
  list(TRANSFORM ARGN APPEND /*.cpp)
  file(GLOB sources RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS ${ARGN})
  set(${variable} ${sources} PARENT_SCOPE)
endfunction()

# What the commands, the window and the page share. It also holds what help, `list` and completion need from the folders
# that only orrery-tools links.
sources_of(common common)
orrery_library(command_common cold
  SOURCES ${common} ../../study/experiment/catalog.cpp ../../study/experiment/seeds.cpp ../../study/fuzz/catalog.cpp ../../bridges/trace_import/catalog.cpp
          ../../teaching/catalog.cpp ../../teaching/course/catalog.cpp ../../teaching/lesson/catalog.cpp
  LINKS orrery_run
  PRIVATE_LINKS orrery_run_file orrery_input)
orrery_unit(orrery_command_common all .)
if(EMSCRIPTEN)
  return()
endif()

# Reads a command line by a command's declaration. The window links it too.
sources_of(dispatch dispatch)
orrery_library(dispatch cold
  SOURCES ${dispatch}
  LINKS orrery_command_common orrery_output
  PRIVATE_LINKS orrery_services CLI11::CLI11)

# The table with every declaration, and the commands that a first run needs.
sources_of(first describe help inspect run script validate)
orrery_library(commands cold
  SOURCES command_line.cpp table.cpp ${first}
  LINKS orrery_dispatch orrery_reference
  PRIVATE_LINKS orrery_run_file orrery_services)
orrery_unit(orrery_commands all .)

# The commands of all other folders. The table's references to them are weak, so the linker must be told to take them.
sources_of(others *)
list(REMOVE_ITEM others ${common} ${dispatch} ${first})
orrery_library(tool_commands scene
  SOURCES ${others}
  LINKS orrery_commands
  PRIVATE_LINKS orrery_course orrery_editing orrery_exercise orrery_experiment orrery_explain orrery_export orrery_fuzz
                orrery_class_report orrery_import orrery_run_file orrery_services orrery_weak_points)
orrery_unit(orrery_tool_commands all .)
add_library(orrery_tools INTERFACE)
target_link_libraries(orrery_tools INTERFACE $<LINK_LIBRARY:WHOLE_ARCHIVE,orrery_tool_commands>)

add_executable(orrery main.cpp)
target_link_libraries(orrery PRIVATE orrery_commands)

# An object of its own, so that tests can link the whole command with other tables.
add_library(orrery_tools_main OBJECT tools_main.cpp)
target_link_libraries(orrery_tools_main PUBLIC orrery_tools orrery_exercise)
orrery_compile(orrery_tools_main cold)

add_executable(orrery-tools)
target_link_libraries(orrery-tools PRIVATE orrery_tools_main)
add_dependencies(orrery-tools orrery)

# Users' scripts name the programs by these paths.
set_target_properties(orrery PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/sim/cli)
set_target_properties(orrery-tools PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/sim/tools)
