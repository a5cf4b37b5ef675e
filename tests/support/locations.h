// Where the sources and the built programs are. Only locations.cpp is compiled with these paths, so the compiler cache
// can share all other objects between clones.
#pragma once

#include <string>

namespace orrery::test {

extern const char* const kSourceFolder;
extern const char* const kBuildFolder;
extern const char* const kProgram;

// The absolute path of a file, given its path in the build folder.
inline std::string built_file(const std::string& path) { return kBuildFolder + ("/" + path); }

}  // namespace orrery::test

#define ORRERY_PROGRAM ::orrery::test::kProgram
// A std::string that a literal can follow, as in ORRERY_SOURCE_DIR "/scenarios".
#define ORRERY_SOURCE_DIR ::std::string(::orrery::test::kSourceFolder) + ""
