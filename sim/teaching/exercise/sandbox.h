// Confines the processes of a submission with resource limits, a system-call filter, and bubblewrap or a jail.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <string_view>

#include <tl/expected.hpp>

#include "base/output/temporary.h"
#include "teaching/exercise/command_output.h"

namespace orrery::exercise {

// Where a submission sees its own files.
inline constexpr const char* kSubmissionFolder = "/submission";

class Sandbox {
 public:
  // Starts a trial process in it. The error says why this machine has no sandbox, and how to get one. Unless
  // `is_wanted`, it limits memory and CPU time, and nothing else.
  static tl::expected<Sandbox, std::string> create(bool is_wanted);

  // The submission's files go here. Beside them it sees only the system's libraries and the interpreter.
  std::filesystem::path folder() const { return root_.string() + kSubmissionFolder; }
  CommandLine wrap(const CommandLine& command) const;
  // Whether it can still start a process. The error is one line.
  tl::expected<void, std::string> check() const;
  // Why a jail replaces bubblewrap; otherwise empty.
  const std::string& note() const { return note_; }

 private:
  enum class Kind : std::uint8_t { none, bubblewrap, jail };

  Sandbox() = default;
  tl::expected<void, std::string> try_out(Kind kind, CommandLine prefix);

  output::ScratchFolder scratch_;
  std::filesystem::path root_, filter_, python_, library_;
  Kind kind_ = Kind::none;
  CommandLine prefix_;
  std::string note_;
};

// Limits the CPU time and memory of the process that runs a design. It does nothing in the browser.
void limit_this_process();

// `orrery-tools --in-jail ROOT COMMAND...` starts each process of a jail. It returns only an exit code for a failure.
inline constexpr std::string_view kInJailOption = "--in-jail";
int execute_in_jail(const char* root, char** command);

}  // namespace orrery::exercise
