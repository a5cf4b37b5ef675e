foreach(folder cli extension)
  add_subdirectory(${folder})
endforeach()
