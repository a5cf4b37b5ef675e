// The declaration of `orrery completion`.
#pragma once

#include <span>

#include "apps/cli/dispatch/shared_options.h"

namespace orrery::cli {

struct CompletionOptions {
  std::string shell;
};

// Prints the script that the shell reads.
ExitCode completion(const CompletionOptions& options);
// Prints what the last of the words can become, one a line. The first word is the command's own name.
ExitCode complete(const Words& line, std::span<const Command> commands);

inline constexpr const char* kCompletionExamples = R"(Examples:
  source <(orrery completion bash)
  source <(orrery completion zsh)    # in ~/.zshrc, after compinit
  orrery completion fish > ~/.config/fish/completions/orrery.fish)";

inline Command declare_completion(CompletionOptions& options) {
  Command command{.name = "completion",
                  .group = kHelping,
                  .about = "Print the completion script of a shell",
                  .footer = kCompletionExamples};
  command.choice("shell", {}, options.shell, {"bash", "zsh", "fish"}, "bash, zsh or fish").required();
  return command;
}

}  // namespace orrery::cli
