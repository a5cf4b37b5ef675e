// The running program's version, and where it finds its other parts. All paths are relative to the executable, so an
// installation can be moved:
//
//   installed   PREFIX/bin/orrery      PREFIX/bin/orrery-window   PREFIX/share/orrery/scenarios
//   build tree  BUILD/sim/cli/orrery   BUILD/gui/orrery-window    BUILD/source-scenarios (a symbolic link)
#pragma once

#include <filesystem>
#include <string_view>

namespace orrery {

// Version and commit: "0.2.0 (1a2b3c4)".
std::string_view program_version();

// The build tree that holds the running program; empty if the program is installed.
const std::filesystem::path& build_directory();
inline bool is_installed() { return build_directory().empty(); }

std::filesystem::path shipped_scenarios();
std::filesystem::path command_program();
std::filesystem::path window_program();  // need not exist: the window is optional

}  // namespace orrery
