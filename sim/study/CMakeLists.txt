foreach(folder moves fuzz trials explain weak_points)
  add_subdirectory(${folder})
endforeach()
