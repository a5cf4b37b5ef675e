# Runs at install time. Makes orrery_sim importable by the system's Python and by the one on PATH, if they search a
# folder below the prefix. That holds for ~/.local, /usr/local, /usr and an active environment.
cmake_policy(VERSION 3.25)

function(link_python_module)
  cmake_path(ABSOLUTE_PATH CMAKE_INSTALL_PREFIX OUTPUT_VARIABLE prefix)
  foreach(python /usr/bin/python3 python3)
    execute_process(COMMAND ${python} -I -c [[
import os, re, site, sys
folders = (os.path.relpath(one, sys.argv[1]) for one in [*site.getsitepackages(), site.getusersitepackages()])
print(next((one for one in folders if re.fullmatch("lib(64)?/[^/]+/[^/]+", one)), ""), end="")
]] "${prefix}" OUTPUT_VARIABLE folder ERROR_QUIET)
    set(file "${prefix}/${folder}/orrery_sim.pth")
    if(folder AND NOT file IN_LIST CMAKE_INSTALL_MANIFEST_FILES)
      message(STATUS "Installing: $ENV{DESTDIR}${file}")
      file(WRITE "$ENV{DESTDIR}${file}" "../../../share/orrery/python/src\n")
      file(CHMOD "$ENV{DESTDIR}${file}" PERMISSIONS OWNER_READ OWNER_WRITE GROUP_READ WORLD_READ)
      list(APPEND CMAKE_INSTALL_MANIFEST_FILES "${file}")
    endif()
  endforeach()
  return(PROPAGATE CMAKE_INSTALL_MANIFEST_FILES)
endfunction()

link_python_module()
