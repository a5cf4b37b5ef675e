// Confines the processes of a submission with bubblewrap, resource limits and a system-call filter.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include <tl/expected.hpp>

#include "experiment/inputs.h"

namespace orrery::exercise {

using CommandLine = std::vector<std::string>;

// Where a submission sees its own files.
inline constexpr const char* kSubmissionFolder = "/submission";

class Sandbox {
 public:
  // Starts a trial process in it. The error says why this machine has no sandbox.
  static tl::expected<Sandbox, std::string> create();
  // Limits memory and CPU time, and nothing else.
  static Sandbox none() { return {}; }

  // The command, with `folder` as the only files beside the system's libraries and the interpreter.
  CommandLine wrap(const CommandLine& command, const std::filesystem::path& folder) const;

 private:
  Sandbox() = default;

  output::ScratchFolder scratch_;
  std::filesystem::path filter_;  // empty: no sandbox
  std::string bubblewrap_ = "bwrap";
  CommandLine options_;
};

}  // namespace orrery::exercise
