find_package(Qt6 6.4 REQUIRED COMPONENTS Widgets Svg)
find_package(GIF 5 REQUIRED)
set(qt_headers <QApplication> <QBoxLayout> <QFileDialog> <QKeyEvent> <QLabel> <QLineEdit> <QMenu> <QPainter>
  <QPainterPath> <QProcess> <QPushButton> <QScrollArea> <QSettings> <QTimer> <QToolButton> <QTreeView>)
set(qt_headers ${qt_headers} PARENT_SCOPE)
orrery_profile(window OPTIMISE -O1 HEADERS ${common_headers} ${qt_headers} [["run_file/run_file.h"]] LINKS Qt6::Widgets)
set(CMAKE_AUTOMOC ON)

# Everything but main(), so that its parts can be tested. Sources include one another from gui/.
file(GLOB_RECURSE sources RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS *.cpp)
list(REMOVE_ITEM sources main.cpp)
add_library(orrery_gui STATIC ${sources})
orrery_compile(orrery_gui window)
target_include_directories(orrery_gui PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(orrery_gui PUBLIC orrery_editing orrery_lesson orrery_presentation orrery_reference Qt6::Widgets Qt6::Svg orrery_experiment PRIVATE orrery_frontend CLI11::CLI11 GIF::GIF)

# Linked as an object: nothing refers to a resource's initializer, so an archive would drop it.
add_library(orrery_style OBJECT style/style.qrc)
set_target_properties(orrery_style PROPERTIES AUTORCC ON AUTOMOC OFF)
target_link_libraries(orrery_style PRIVATE Qt6::Core)
target_link_libraries(orrery_gui INTERFACE orrery_style $<TARGET_OBJECTS:orrery_style>)

# The window runs scenarios with the command that is built beside it.
add_executable(orrery_window main.cpp)
set_target_properties(orrery_window PROPERTIES OUTPUT_NAME orrery-window)
target_link_libraries(orrery_window PRIVATE orrery_gui orrery_frontend)
orrery_compile(orrery_window window)
add_dependencies(orrery_window orrery-tools)
