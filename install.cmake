# Installation and Debian packages, in the components cli and gui. The folders are fixed, because the programs find each
# other and the scenarios by relative paths (sim/base/input/installation.h).
install(TARGETS orrery DESTINATION bin COMPONENT cli)
install(TARGETS orrery-tools DESTINATION libexec COMPONENT cli)
if(TARGET orrery-simgrid)
  install(TARGETS orrery-simgrid DESTINATION libexec COMPONENT cli)
endif()
install(DIRECTORY scenarios DESTINATION share/orrery COMPONENT cli)
install(FILES sim/parts/program/orrery.py DESTINATION share/orrery/python COMPONENT cli)
install(DIRECTORY sim/bridges/python DESTINATION share/orrery COMPONENT cli PATTERN __pycache__ EXCLUDE)
install(SCRIPT .ci/package/link_python_module.cmake COMPONENT cli)
# `./orrery install` builds the book first. Where it has no MkDocs, the Markdown stands in.
install(CODE "
  set(manual [[${PROJECT_SOURCE_DIR}/build/manual]])
  if(NOT EXISTS \${manual})
    set(manual [[${PROJECT_SOURCE_DIR}/docs]])
  endif()
  file(INSTALL \${manual} DESTINATION \${CMAKE_INSTALL_PREFIX}/share/orrery)" COMPONENT cli)
install(DIRECTORY build/site DESTINATION share/orrery COMPONENT cli OPTIONAL PATTERN .orrery-site EXCLUDE)
install(FILES CHANGELOG.md LICENSE DESTINATION share/orrery COMPONENT cli)
install(FILES .ci/package/copyright DESTINATION share/doc/orrery COMPONENT cli)

if(ORRERY_GUI)
  install(TARGETS orrery_window DESTINATION bin COMPONENT gui)
  install(FILES gui/desktop/orrery.desktop DESTINATION share/applications COMPONENT gui)
  install(FILES gui/desktop/orrery.svg DESTINATION share/icons/hicolor/scalable/apps COMPONENT gui)
  install(FILES gui/desktop/orrery.xml DESTINATION share/mime/packages COMPONENT gui)
  install(FILES .ci/package/copyright DESTINATION share/doc/orrery-gui COMPONENT gui)
endif()

set(CPACK_GENERATOR DEB)
set(CPACK_VERBATIM_VARIABLES ON)
set(CPACK_STRIP_FILES ON)
set(CPACK_PACKAGE_CONTACT "The Orrery project <orrery@example.org>")  # the project has no address
if(DEFINED ENV{DEBFULLNAME} AND DEFINED ENV{DEBEMAIL})
  set(CPACK_PACKAGE_CONTACT "$ENV{DEBFULLNAME} <$ENV{DEBEMAIL}>")
endif()
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "Deterministic simulator of distributed-system patterns")
set(CPACK_INSTALL_DEFAULT_DIRECTORY_PERMISSIONS
  OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ GROUP_EXECUTE WORLD_READ WORLD_EXECUTE)
set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION science)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)

# A package works only on the release that built it, so its version names that release: 0.4.0-1~debian12.
cmake_host_system_information(RESULT system QUERY DISTRIB_ID DISTRIB_VERSION_ID)
string(REGEX REPLACE "[^a-z0-9.]" "" system "${system}")
set(CPACK_DEBIAN_PACKAGE_RELEASE 1~${system})

install(CODE "
  set(package_version [[${PROJECT_VERSION}-${CPACK_DEBIAN_PACKAGE_RELEASE}]])
  set(package_contact [[${CPACK_PACKAGE_CONTACT}]])
  include([[${PROJECT_SOURCE_DIR}/.ci/package/install_generated.cmake]])" ALL_COMPONENTS)
install(CODE "install_command_files()" COMPONENT cli)
set(CPACK_COMPONENTS_ALL cli)
if(ORRERY_GUI)
  install(CODE "install_window_files()" COMPONENT gui)
  list(APPEND CPACK_COMPONENTS_ALL gui)
endif()

set(CPACK_DEBIAN_CLI_PACKAGE_NAME orrery)
set(CPACK_DEBIAN_CLI_DESCRIPTION "The command line, the scenarios and the manual. Needs neither Qt nor a display.")
# For nodes that users write, for grading, and for the module orrery_sim.
set(CPACK_DEBIAN_CLI_PACKAGE_RECOMMENDS "python3 (>= 3.8), bubblewrap, python3-pandas")
set(CPACK_DEBIAN_CLI_PACKAGE_SUGGESTS "orrery-gui, xdg-utils")
set(CPACK_DEBIAN_GUI_PACKAGE_RECOMMENDS xdg-utils)  # opens the manual
set(CPACK_DEBIAN_CLI_PACKAGE_CONTROL_EXTRA ${PROJECT_SOURCE_DIR}/.ci/package/prerm)
set(CPACK_DEBIAN_GUI_PACKAGE_NAME orrery-gui)
set(CPACK_DEBIAN_GUI_DESCRIPTION "The window, which plays, compares and edits scenarios.")
# Plugins and fonts are loaded at run time, so dpkg-shlibdeps cannot derive them.
string(JOIN ", " CPACK_DEBIAN_GUI_PACKAGE_DEPENDS "orrery (= ${PROJECT_VERSION}-${CPACK_DEBIAN_PACKAGE_RELEASE})"
  qt6-qpa-plugins qt6-wayland fonts-inter fonts-jetbrains-mono)
include(CPack)
