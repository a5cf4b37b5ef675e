set(names aims book branches catch_names installation layers manual message_counts order_counts raw_words request_counts
  script settings_matter shared_texts site_copy)
if(ORRERY_GUI)
  list(APPEND names archive)
  orrery_tests_need(orrery_window)
endif()
foreach(name ${names})
  orrery_python_test("project: ${name}" ${name}.py
    ENVIRONMENT ORRERY_BUILD=${PROJECT_BINARY_DIR} ORRERY_GUI=$<BOOL:${ORRERY_GUI}>)
endforeach()

orrery_python_test("project: rebuilds" rebuilds.py ENVIRONMENT ORRERY_COMPILER=${CMAKE_CXX_COMPILER})
orrery_long_test("project: rebuilds")

if(ORRERY_GUI)
  orrery_long_test("project: archive")
endif()

string(REGEX MATCH "^[0-9]+" compiler_major ${CMAKE_CXX_COMPILER_VERSION})
# Debian 12 and 13 have the same Clang, but other libraries.
set(toolchain ${CMAKE_CXX_COMPILER_ID}-${compiler_major}-SimGrid-${simgrid_VERSION})
orrery_python_test("project: instructions" instructions.py
  ENVIRONMENT ORRERY_BUILD_KIND=${toolchain}-${CMAKE_SYSTEM_PROCESSOR}-$<CONFIG>)
orrery_long_test("project: instructions")
