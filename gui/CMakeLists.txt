find_package(Qt6 6.4 REQUIRED COMPONENTS Widgets Svg)
find_package(GIF 5 REQUIRED)
set(window_headers <QApplication> <QBoxLayout> <QFileDialog> <QKeyEvent> <QLabel> <QLineEdit> <QMenu> <QPainter>
  <QPainterPath> <QProcess> <QPushButton> <QScrollArea> <QSettings> <QTimer> <QToolButton> <QTreeView>
  <QComboBox> <QMessageBox> <QRegularExpression> <QTextBrowser>
  models/qt_text.h study/builder/system_builder.h presenters/branches.h views/common/look.h views/stage/stage.h)
set(window_headers ${window_headers} PARENT_SCOPE)
orrery_profile(window OPTIMISE ${cold_level} HEADERS ${common_headers} ${window_headers} LINKS Qt6::Widgets)
target_include_directories(orrery_window_flags INTERFACE ${CMAKE_CURRENT_SOURCE_DIR})

# Everything but main(), so that its parts can be tested. Sources include one another from gui/.
file(GLOB_RECURSE sources RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS *.cpp)
list(REMOVE_ITEM sources main.cpp)
# AUTOMOC would give moc the include paths, with which it reads Qt's headers again for each class.
file(GLOB_RECURSE headers RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS *.h)
set(meta_objects "")
foreach(header ${headers})
  list(APPEND meta_objects COMMAND Qt6::moc --no-notes -f ${header} ${CMAKE_CURRENT_SOURCE_DIR}/${header} >> moc.cpp)
endforeach()
add_custom_command(OUTPUT moc.cpp COMMAND ${CMAKE_COMMAND} -E rm -f moc.cpp ${meta_objects} DEPENDS ${headers} VERBATIM)
add_library(orrery_gui STATIC ${sources} ${CMAKE_CURRENT_BINARY_DIR}/moc.cpp)
orrery_compile(orrery_gui window)
orrery_unit(orrery_gui models .)
orrery_unit(orrery_gui views "^(views|patterns)/")
orrery_unit(orrery_gui editors "^views/(build|challenge|compare|editor|lesson|parts)/")
target_include_directories(orrery_gui PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(orrery_gui PUBLIC orrery_screens Qt6::Widgets Qt6::Svg PRIVATE orrery_apps_common GIF::GIF)

# Linked as an object: nothing refers to a resource's initializer, so an archive would drop it.
add_library(orrery_style OBJECT style/style.qrc)
set_target_properties(orrery_style PROPERTIES AUTORCC ON)
target_link_libraries(orrery_style PRIVATE Qt6::Core)
target_link_libraries(orrery_gui INTERFACE orrery_style $<TARGET_OBJECTS:orrery_style>)

# The window runs scenarios with the command that is built beside it.
add_executable(orrery_window main.cpp)
set_target_properties(orrery_window PROPERTIES OUTPUT_NAME orrery-window)
target_link_libraries(orrery_window PRIVATE orrery_gui orrery_apps_common)
orrery_compile(orrery_window window)
add_dependencies(orrery_window orrery-tools)
