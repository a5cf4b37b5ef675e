find_package(Qt6 6.4 REQUIRED COMPONENTS Test Widgets)
find_package(GIF 5 REQUIRED)
# Qt also defines two absolute paths for QFINDTESTDATA, with which no other clone could use the cached objects.
set_target_properties(Qt6::Test PROPERTIES INTERFACE_COMPILE_DEFINITIONS QT_TESTLIB_LIB)

orrery_profile(window_test OPTIMISE -O0 HEADERS ${test_headers} ${window_headers} <QSignalSpy> <QTest>
  LINKS orrery_test_support Qt6::Test Qt6::Widgets)
target_include_directories(orrery_window_test_flags INTERFACE ${PROJECT_SOURCE_DIR}/gui)

file(GLOB sources RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS *_test.cpp)
orrery_tests(gui PROFILE window_test
  SOURCES gui_main.cpp ${sources}
  LINKS orrery_gui Qt6::Test GIF::GIF)
target_compile_definitions(gui_tests PRIVATE ORRERY_QT_PLATFORM="offscreen")
orrery_tests_need(orrery_window)

# Random input and object lifetimes. A program of its own, so that it is quick to build with sanitizers.
orrery_tests(gui_input PROFILE window_test
  SOURCES gui_main.cpp input/lifetime_test.cpp input/random_input_test.cpp input/random_user.cpp
  LINKS orrery_gui Qt6::Test)
target_compile_definitions(gui_input_tests PRIVATE ORRERY_QT_PLATFORM="offscreen")

# The same window on a real X server, driven by keyboard and mouse; xvfb-run makes one where there is no display.
add_executable(gui_drive drive/build_test.cpp drive/display.cpp drive/drive_test.cpp drive/lessons_test.cpp drive/operate_test.cpp
  gui_main.cpp)
target_link_libraries(gui_drive PRIVATE orrery_test_main orrery_gui Qt6::Test)
target_compile_definitions(gui_drive PRIVATE ORRERY_QT_PLATFORM="xcb")
orrery_compile(gui_drive window_test)
find_program(ORRERY_XVFB_RUN xvfb-run REQUIRED)
find_program(ORRERY_XDOTOOL xdotool REQUIRED)
add_test(NAME "gui: the window is driven by keyboard and mouse"
  COMMAND ${ORRERY_XVFB_RUN} -a -s "-screen 0 1920x1080x24" $<TARGET_FILE:gui_drive> "[tour]")
add_test(NAME "gui: the window is operated by keyboard and mouse"
  COMMAND ${ORRERY_XVFB_RUN} -a -s "-screen 0 1920x1080x24" $<TARGET_FILE:gui_drive> "~[lessons]~[build]~[tour]")
add_test(NAME "gui: a system is built, broken and tested on the stage"
  COMMAND ${ORRERY_XVFB_RUN} -a -s "-screen 0 1366x768x24" $<TARGET_FILE:gui_drive> "[build]")
add_test(NAME "gui: every shipped lesson is given in the window"
  COMMAND ${ORRERY_XVFB_RUN} -a -s "-screen 0 1366x768x24" $<TARGET_FILE:gui_drive> "[lessons]")
orrery_long_test("gui: the window is operated by keyboard and mouse")
orrery_long_test("gui: a system is built, broken and tested on the stage")
orrery_long_test("gui: every shipped lesson is given in the window" sweep)
