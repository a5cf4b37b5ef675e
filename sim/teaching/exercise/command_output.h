// Runs a trusted program of the host to its end.
#pragma once

#include <cstdio>
#include <string>
#include <vector>

#include "base/text/shell_word.h"

namespace orrery::exercise {

using CommandLine = std::vector<std::string>;

struct CommandOutput {
  bool has_succeeded = false;
  std::string text = {};  // standard output and standard error

  std::string first_line() const {
    return text.empty() ? "it failed without a message" : text.substr(0, text.find('\n'));
  }
};

inline CommandOutput command_output(const CommandLine& command) {
  std::string line = "exec 2>&1 </dev/null;";
  for (const std::string& word : command) line += " " + shell_word(word);
  std::FILE* const pipe = ::popen(line.c_str(), "re");
  if (pipe == nullptr) return {false, "cannot start a shell"};
  std::string text;
  for (int c = std::fgetc(pipe); c != EOF; c = std::fgetc(pipe)) text += static_cast<char>(c);
  return {::pclose(pipe) == 0, text};
}

}  // namespace orrery::exercise
