foreach(folder challenge class_report course_project exercises grade lesson)
  add_subdirectory(${folder})
endforeach()
