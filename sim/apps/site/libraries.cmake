# The libraries that fetch.sh has unpacked, under the names of the targets that a native build finds. Their sources are
# unchanged. Their own build systems would probe for an operating system, and compile much that Orrery does not call.
set(deps ${ORRERY_WEB_DEPS})
set(generated ${CMAKE_CURRENT_BINARY_DIR}/include)

# web_library(NAME ALIAS INCLUDE_FOLDER [SOURCE...]): the target web_NAME. Without sources it has only headers.
function(web_library name alias include)
  if(ARGN)
    add_library(web_${name} STATIC ${ARGN})
    target_include_directories(web_${name} SYSTEM PUBLIC ${include})
    target_compile_options(web_${name} PRIVATE -w)
    set_target_properties(web_${name} PROPERTIES CXX_STANDARD 17 CXX_EXTENSIONS ON UNITY_BUILD OFF)
  else()
    add_library(web_${name} INTERFACE)
    target_include_directories(web_${name} SYSTEM INTERFACE ${include})
  endif()
  add_library(${alias} ALIAS web_${name})
endfunction()

web_library(boost Boost::headers ${deps}/boost/include)
web_library(cli11 CLI11::CLI11 ${deps}/cli11/include)
web_library(expected tl::expected ${deps}/expected/include)
web_library(json nlohmann_json::nlohmann_json ${deps}/json/include)
web_library(utfcpp utfcpp ${deps}/utfcpp/include)
web_library(fmt fmt::fmt ${deps}/fmt/include ${deps}/fmt/src/format.cc)
web_library(csv libcsv ${deps}/libcsv ${deps}/libcsv/libcsv.c)
web_library(xxhash PkgConfig::xxhash ${deps}/xxhash ${deps}/xxhash/xxhash.c)
target_compile_options(web_xxhash PRIVATE -O2)

web_library(pugixml libpugixml ${deps}/pugixml/src ${deps}/pugixml/src/pugixml.cpp)
target_compile_options(web_pugixml PRIVATE -Oz -DNDEBUG -DPUGIXML_NO_XPATH)

set(inflate adler32 crc32 inffast inflate inftrees zutil)
list(TRANSFORM inflate REPLACE .+ ${deps}/zlib/\\0.c)
web_library(zlib ZLIB::ZLIB ${deps}/zlib ${inflate})

file(GLOB parser ${deps}/yaml-cpp/src/*.cpp)
list(FILTER parser EXCLUDE REGEX "/(binary|convert|emit[a-z]*|memory|node[a-z_]*|ostream_wrapper|parse)[.]cpp$")
web_library(yaml yaml-cpp ${deps}/yaml-cpp/include ${parser})
set_target_properties(web_yaml PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0)
target_compile_options(web_yaml PRIVATE -Oz)

# Random123 refuses processors that it does not know. For 32-bit Arm it uses plain C.
file(RELATIVE_PATH random123 ${generated}/Random123 ${deps}/random123/include)
file(CONFIGURE OUTPUT ${generated}/Random123/philox.h CONTENT [[
#define __arm__
#include "@random123@/Random123/philox.h"
#undef __arm__
]])
# A native build finds these headers without a target.
set(ORRERY_WEB_INCLUDES ${generated} ${deps}/boost/include PARENT_SCOPE)

# SLEEF's build generates its header and the public names of its functions. These are the ones that Orrery calls.
web_library(sleef PkgConfig::sleef ${generated} ${deps}/sleef/src/libm/sleefsimddp.c)
target_include_directories(web_sleef PRIVATE ${deps}/sleef/src/common ${deps}/sleef/src/arch)
target_compile_options(web_sleef PRIVATE -O2 -DENABLE_PUREC_SCALAR -DSLEEF_STATIC_LIBS)
set(internal_names log_u1 log1p exp expm1 pow cospi_u05 erfc_u15 lgamma_u1)
set(public_names logd1_u10 log1pd1_u10 expd1_u10 expm1d1_u10 powd1_u10 cospid1_u05 erfcd1_u15 lgammad1_u10)
foreach(internal public IN ZIP_LISTS internal_names public_names)
  target_compile_definitions(web_sleef PRIVATE x${internal}=Sleef_cinz_${public}purec)
  string(APPEND declarations "extern \"C\" double Sleef_cinz_${public}purec(double);\n")
endforeach()
string(REPLACE "powd1_u10purec(double" "powd1_u10purec(double, double" declarations "${declarations}")
file(CONFIGURE OUTPUT ${generated}/sleef.h CONTENT "${declarations}")
file(CONFIGURE OUTPUT ${generated}/sleef-config.h CONTENT "")

web_library(sqlite SQLite3::SQLite3 ${deps}/sqlite/amalgamation ${deps}/sqlite/amalgamation/sqlite3.c)
# Each file operation is a call into JavaScript. Exclusive locking and a cache of 64 MB avoid most of them.
set(options THREADSAFE=0 OMIT_WAL OMIT_LOAD_EXTENSION TEMP_STORE=3 DEFAULT_MEMSTATUS=0 DEFAULT_LOCKING_MODE=1
  DEFAULT_CACHE_SIZE=-65536)
list(TRANSFORM options PREPEND SQLITE_)
target_compile_definitions(web_sqlite PRIVATE ${options})
