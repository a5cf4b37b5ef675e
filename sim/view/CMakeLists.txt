orrery_sources(data_patterns scene "^patterns/(cqrs|event_sourcing|publish_subscribe|sharding)/")
orrery_sources(patterns scene ^patterns/)
orrery_sources(charts scene ^charts/)
orrery_sources(requests scene ^requests/)
orrery_sources(actions scene "^(actions|comparison)/")
orrery_sources(page scene ^page/ LINKS orrery_player)
orrery_sources(general scene .)
orrery_library(LINKS orrery_run orrery_scenario_editing)

# Each page is compiled in as one HTML file. Its modules are joined into one script without their imports and exports,
# so their top-level names are unique, and a module follows those that it uses while loading.
set(player ${CMAKE_CURRENT_SOURCE_DIR}/player)
function(orrery_page result html)
  cmake_parse_arguments(arg "" "" "STYLES;MODULES" ${ARGN})
  set(script "")
  set(style "")
  foreach(module ${arg_MODULES})
    file(READ ${player}/${module}.js text)
    string(REGEX REPLACE "\nimport [^\n]*" "" text "${text}")
    string(REPLACE "\nexport " "\n" text "${text}")
    string(APPEND script "${text}")
  endforeach()
  foreach(sheet ${arg_STYLES})
    file(READ ${player}/${sheet}.css text)
    string(APPEND style "${text}")
  endforeach()
  file(READ ${player}/${html}.html page)
  string(CONFIGURE "${page}" page @ONLY)
  set(${result} "${page}" PARENT_SCOPE)
endfunction()

set(renderers support colours shapes data events view playback pointing frames diagram panel)
orrery_page(ORRERY_PLAYER_PAGE player STYLES shared player
  MODULES ${renderers} run_scene space_time timeline narration inspector main address)
orrery_page(ORRERY_LESSON_PAGE lesson/lesson STYLES shared lesson/text lesson/lesson
  MODULES ${renderers} republished saved/entries saved/entry_store saved/store saved/migration saved/results
          lesson/progress lesson/answers lesson/terms lesson/pace lesson/scene lesson/scenes lesson/question lesson/task
          lesson/cards lesson/worksheet lesson/live lesson/main)
orrery_page(ORRERY_COURSE_PAGE lesson/course STYLES shared lesson/text)
configure_file(page/player_page.h.in ${CMAKE_CURRENT_BINARY_DIR}/generated/view/page/player_page.h @ONLY)
file(GLOB_RECURSE player_files ${player}/*)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${player_files})

add_library(orrery_player INTERFACE)
target_include_directories(orrery_player INTERFACE ${CMAKE_CURRENT_BINARY_DIR}/generated)
