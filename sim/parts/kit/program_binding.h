// The programs that the user has chosen for groups of `kind: program`. Only a command-line option or a file dialogue
// may lead here: nothing that is read from a scenario, lesson, experiment or run file.
#pragma once

#include <filesystem>
#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include <tl/expected.hpp>

namespace orrery {

struct ProgramBinding {
  std::string group = {};
  std::string path = {};  // as the user gave it: a Python file (.py) or an executable
  // Turns the command line of each process into the one that is executed, such as that of a sandbox. The first word is
  // looked up in PATH. The wrapper must pass on kProgramEnvironment.
  std::function<std::vector<std::string>(std::vector<std::string> argv)> wrap = {};
  // Each start of a node gets a new process, so no memory is shared between nodes or survives a crash.
  bool process_per_life = false;
  double cpu_seconds = 120;  // for all processes of the group in one run
};

// A binding with what bind_programs() found out about it.
struct BoundProgram : ProgramBinding {
  std::vector<std::string> command = {};          // before `wrap`; paths are absolute
  std::vector<std::filesystem::path> files = {};  // the program, then the modules beside it that it imports
  std::string digest = {};                        // of these files
};

inline constexpr const char* kProgramEnvironment[] = {"PYTHONHASHSEED=0"};

// Replaces the bindings of this process; the runs that it forks inherit them. Starts none of the programs. After an
// error, which is one line, nothing is bound.
tl::expected<void, std::string> bind_programs(std::vector<ProgramBinding> bindings);
std::span<const BoundProgram> bound_programs();
const BoundProgram* bound_program(std::string_view group);  // nullptr if the group is not bound

// Reads the values of --node: "server=mine.py".
tl::expected<std::vector<ProgramBinding>, std::string> read_bindings(std::span<const std::string> values);
// The options that repeat the current bindings in a shell, each after a space: " --node server=mine.py".
std::string binding_options();

// The files of a program as they are now (BoundProgram::files), and their digest.
std::vector<std::filesystem::path> program_files(const std::filesystem::path& program);
std::string program_digest(std::span<const std::filesystem::path> files);

// ORRERY_PYTHON, or python3 in PATH. A launcher script, such as pyenv's, is resolved once to the interpreter itself.
const tl::expected<std::filesystem::path, std::string>& python_interpreter();
std::filesystem::path python_library();  // orrery.py

}  // namespace orrery
