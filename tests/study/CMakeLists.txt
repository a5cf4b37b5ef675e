foreach(folder experiment explain fuzz moves planted weak_points)
  add_subdirectory(${folder})
endforeach()
