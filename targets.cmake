# How Orrery's libraries and programs are compiled. docs/project/development.md gives the reasons.

# The two stages of profile-guided optimisation. They share a build directory, which keeps the profile.
set(ORRERY_PGO "" CACHE STRING "Stage of profile-guided optimisation: generate or use")
# With Clang, only the libraries of the profiles `hot` and `warm` get these options.
set(pgo_options "")
if(NOT ORRERY_PGO MATCHES "^(generate|use|)$")
  message(FATAL_ERROR "ORRERY_PGO must be generate or use, not ${ORRERY_PGO}")
elseif(ORRERY_PGO STREQUAL "generate" AND CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  set(pgo_options -fprofile-generate=${PROJECT_BINARY_DIR}/profiles)
  add_link_options(${pgo_options} -Wl,--undefined=__llvm_profile_dump)
elseif(ORRERY_PGO STREQUAL "use" AND CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  execute_process(COMMAND ${CMAKE_CXX_COMPILER} -print-prog-name=llvm-profdata OUTPUT_VARIABLE profdata
    OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
  # The check of the optimised program adds no profiles, so the merged one stays valid.
  if(NOT EXISTS ${PROJECT_BINARY_DIR}/merged.profdata)
    execute_process(COMMAND ${profdata} merge -o ${PROJECT_BINARY_DIR}/merged.profdata ${PROJECT_BINARY_DIR}/profiles
      COMMAND_ERROR_IS_FATAL ANY)
  endif()
  set(pgo_options -fprofile-use=${PROJECT_BINARY_DIR}/merged.profdata -flto=thin)
  # Each program would otherwise optimise the same code again.
  add_link_options(-flto=thin -Wl,--thinlto-cache-dir=${PROJECT_BINARY_DIR}/thinlto)
elseif(ORRERY_PGO STREQUAL "generate")
  add_compile_options(-fprofile-generate)
  add_link_options(-fprofile-generate -Wl,--undefined=__gcov_dump)
elseif(ORRERY_PGO STREQUAL "use")
  # Code that the training did not reach is optimised as usual. The counts of two threads can be inconsistent.
  add_compile_options(-fprofile-use -fprofile-partial-training -fprofile-correction -Wno-missing-profile)
endif()

# orrery_profile(NAME OPTIMISE FLAG... HEADERS HEADER... [LINKS LIBRARY...]): a level of optimisation for release builds,
# with a precompiled header for it. A header is written as in an include directive, but without quotes.
# g++ takes the optimiser's flags from the precompiled header, so a target cannot add its own.
function(orrery_profile name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "OPTIMISE;HEADERS;LINKS")
  list(TRANSFORM arg_HEADERS REPLACE "^[^<].*" [["\0"]])
  add_library(orrery_${name}_flags INTERFACE)
  target_compile_options(orrery_${name}_flags INTERFACE "$<$<CONFIG:Release>:${arg_OPTIMISE}>")
  target_include_directories(orrery_${name}_flags INTERFACE ${PROJECT_SOURCE_DIR}/sim)
  target_link_libraries(orrery_${name}_flags INTERFACE fmt::fmt tl::expected nlohmann_json::nlohmann_json ${arg_LINKS})

  file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/empty.cpp CONTENT "")
  add_library(orrery_${name}_headers OBJECT EXCLUDE_FROM_ALL ${PROJECT_BINARY_DIR}/empty.cpp)
  target_link_libraries(orrery_${name}_headers PRIVATE orrery_${name}_flags)
  target_precompile_headers(orrery_${name}_headers PRIVATE ${arg_HEADERS})
endfunction()

# Compiles a target with a profile, and the files of each folder as one unit, unless orrery_unit() has chosen another.
# So names in anonymous namespaces must be unique within a unit.
function(orrery_compile target profile)
  target_link_libraries(${target} PRIVATE orrery_${profile}_flags)
  target_precompile_headers(${target} REUSE_FROM orrery_${profile}_headers)
  set_target_properties(${target} PROPERTIES UNITY_BUILD_MODE GROUP)
  get_target_property(sources ${target} SOURCES)
  foreach(source ${sources})
    cmake_path(GET source PARENT_PATH folder)
    string(MAKE_C_IDENTIFIER "in_${folder}" unit)
    set_source_files_properties(${source} PROPERTIES UNITY_GROUP ${unit})
  endforeach()
endfunction()

# orrery_unit(TARGET NAME REGEX), after orrery_compile(): compiles the matching sources as one unit. Each unit
# instantiates the same templates again, so fewer units build sooner, but a change to one file then takes longer.
function(orrery_unit target name regex)
  get_target_property(sources ${target} SOURCES)
  list(FILTER sources INCLUDE REGEX ${regex})
  set_source_files_properties(${sources} PROPERTIES UNITY_GROUP ${name})
endfunction()

# orrery_folder(NAME): adds a folder of sim. Its CMakeLists.txt divides the sources into units with orrery_sources(), and
# collects those with orrery_library(). In the WebAssembly build, X_web.cpp replaces X.cpp.
function(orrery_folder folder)
  file(GLOB_RECURSE sources_left RELATIVE ${PROJECT_SOURCE_DIR}/sim/${folder} CONFIGURE_DEPENDS sim/${folder}/*.cpp)
  set(replaced ${sources_left})
  list(FILTER replaced INCLUDE REGEX "_web[.]cpp$")
  if(EMSCRIPTEN)
    list(TRANSFORM replaced REPLACE "_web[.]cpp$" .cpp)
  endif()
  list(REMOVE_ITEM sources_left ${replaced})
  set(units "")
  add_subdirectory(sim/${folder})
endfunction()

# orrery_sources(NAME PROFILE REGEX [NATIVE] [LINKS LIBRARY...]): compiles as one unit the matching sources that no
# earlier call has taken. The unit's target is orrery_FOLDER.NAME. The WebAssembly build omits a NATIVE unit.
function(orrery_sources name profile regex)
  cmake_parse_arguments(PARSE_ARGV 3 arg NATIVE "" LINKS)
  set(sources ${sources_left})
  list(FILTER sources INCLUDE REGEX ${regex})
  list(REMOVE_ITEM sources_left ${sources})
  set(sources_left ${sources_left} PARENT_SCOPE)
  if(EMSCRIPTEN AND arg_NATIVE)
    return()
  endif()
  set(target orrery_${folder}.${name})
  add_library(${target} OBJECT EXCLUDE_FROM_ALL ${sources})
  target_link_libraries(${target} PRIVATE ${arg_LINKS})
  orrery_compile(${target} ${profile})
  orrery_unit(${target} ${name} .)
  if(profile MATCHES "^(hot|warm)$")
    target_compile_options(${target} PRIVATE ${pgo_options})
  endif()
  set(units ${units} ${target} PARENT_SCOPE)
endfunction()

# orrery_library([PART] [LINKS LIBRARY...]): the library orrery_FOLDER, of the units since the last call. Only what the
# first build omits, or what it alone needs of a folder, is a separate library orrery_FOLDER_PART.
function(orrery_library)
  cmake_parse_arguments(PARSE_ARGV 0 arg "" "" LINKS)
  string(JOIN _ target orrery ${folder} ${arg_UNPARSED_ARGUMENTS})
  add_library(${target} STATIC EXCLUDE_FROM_ALL)
  target_include_directories(${target} PUBLIC ${PROJECT_SOURCE_DIR}/sim)
  target_link_libraries(${target} PUBLIC ${arg_LINKS} PRIVATE ${units})
  set(units "" PARENT_SCOPE)
endfunction()
