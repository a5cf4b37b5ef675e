// Orrery's commands are spread over three programs, so that a first run builds little: `orrery`, `orrery-tools` and the
// window. All declarations are in `orrery`. A function that only orrery-tools contains is declared [[gnu::weak]], so
// its address is null elsewhere.
#pragma once

#include <cstdint>
#include <string>

#include "apps/cli/dispatch/command.h"
#include "base/core/check.h"

namespace orrery::cli {

enum class Program : std::uint8_t { orrery, tools };

// Call this before the functions below. `arguments` is the command line after the program.
void remember_command_line(Program program, Words arguments);

// In `orrery` this does not return: it replaces the process by orrery-tools, which repeats the command from its start.
// So call it before the command prints anything or reads standard input.
void continue_in_tools();

// A weak function, once it is there: in_tools(describe_lesson)(name, seed).
template <class Function>
Function& in_tools(Function* function) {
  if (function == nullptr) continue_in_tools();
  ORRERY_CHECK(function != nullptr, "orrery-tools to contain every weak function");
  return *function;
}

// For Command::withdraw_report. It starts orrery-tools only if the folder of `--out`, or else `results`, exists.
using WithdrawReport = void(const Command& command, const Words& surplus);
std::function<WithdrawReport> withdrawal_in_tools(WithdrawReport* withdraw);

// Replaces the process by this program, with the arguments after the command's name. Returns only on failure.
ExitCode continue_in(const std::string& program);

}  // namespace orrery::cli
