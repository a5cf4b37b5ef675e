// The running program's version, and where it finds its other parts. All paths are relative to the executable, so an
// installation can be moved:
//
//               installed, below PREFIX   in a build tree
//   command     bin/orrery                sim/cli/orrery
//   tools       libexec/orrery-tools      sim/tools/orrery-tools
//   window      bin/orrery-window         gui/orrery-window
//   scenarios   share/orrery/scenarios    source-scenarios (a symbolic link)
//
// In the portable archive the three programs are launchers, and the executables are in PREFIX/lib.
#pragma once

#include <filesystem>
#include <string_view>

namespace orrery {

// Version and commit: "0.3.0 (1a2b3c4)".
std::string_view program_version();

// The running executable. To start Orrery again, use command_program().
const std::filesystem::path& own_executable();

// The build tree that holds the running program; empty if the program is installed.
const std::filesystem::path& build_directory();
inline bool is_installed() { return build_directory().empty(); }
// The script `orrery` of the source tree if it manages this build tree; otherwise empty.
std::filesystem::path build_script();

std::filesystem::path shipped_scenarios();
std::filesystem::path command_program();
std::filesystem::path tools_program();   // in a build tree, it need not exist yet
std::filesystem::path window_program();  // need not exist: the window is optional

}  // namespace orrery
