foreach(folder moves fuzz explain weak_points)
  add_subdirectory(${folder})
endforeach()
