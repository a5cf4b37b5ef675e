# The player is compiled in as one HTML file. Its modules are joined into one script without their imports and exports,
# so their top-level names are unique, and a module follows those that it uses while loading.
set(player ${CMAKE_CURRENT_SOURCE_DIR}/player)
foreach(module support colours shapes data events view playback pointing diagram panel space_time stage_layout stage
               timeline narration inspector address main)
  file(READ ${player}/${module}.js script)
  string(REGEX REPLACE "\nimport [^\n]*" "" script "${script}")
  string(REPLACE "\nexport " "\n" script "${script}")
  string(APPEND ORRERY_PLAYER_SCRIPT "${script}")
endforeach()
file(READ ${player}/player.css ORRERY_PLAYER_STYLE)
file(READ ${player}/player.html page)
string(CONFIGURE "${page}" ORRERY_PLAYER_PAGE @ONLY)
configure_file(player_page.h.in ${CMAKE_CURRENT_BINARY_DIR}/generated/export/player_page.h @ONLY)
file(GLOB player_files ${player}/*)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${player_files})

orrery_library(export
  LINKS orrery_core orrery_lesson orrery_presentation nlohmann_json::nlohmann_json
  PRIVATE_LINKS orrery_services yaml-cpp)
target_include_directories(orrery_export PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/generated)
