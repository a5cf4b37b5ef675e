foreach(folder export python trace_import)
  add_subdirectory(${folder})
endforeach()
