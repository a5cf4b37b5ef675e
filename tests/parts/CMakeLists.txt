foreach(folder call_graph kit program services)
  add_subdirectory(${folder})
endforeach()
