foreach(folder core input text)
  add_subdirectory(${folder})
endforeach()
