// The command line: what was asked is read, checked and carried out.
#pragma once

#include <string>
#include <vector>

namespace orrery::cli {

struct Tools;

// Parses and carries out; the result is the process's exit code. Without `tools`, their commands start `orrery-tools`.
int main(int argc, char** argv, const Tools* tools);

// For completion: the commands, and the options of one of them ("--seed"); empty where there is no such command.
std::vector<std::string> command_names();
std::vector<std::string> option_names(const std::string& command);

}  // namespace orrery::cli
