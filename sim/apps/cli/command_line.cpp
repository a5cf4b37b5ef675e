#include "apps/cli/command_line.h"

#include <algorithm>
#include <exception>
#include <new>

#include <fmt/format.h>

#include "apps/cli/dispatch/file_rules.h"
#include "apps/cli/dispatch/parser.h"
#include "apps/cli/dispatch/run_progress.h"
#include "apps/cli/dispatch/standard_streams.h"
#include "apps/cli/help/command_completion.h"
#include "apps/cli/help/command_help.h"
#include "apps/cli/help/manual.h"
#include "apps/cli/table.h"
#include "base/core/check.h"
#include "base/core/value_text.h"
#include "base/input/installation.h"

namespace orrery::cli {

namespace {

void print_notes(const Command& command) {
  // With --progress, standard error holds JSON Lines.
  if (command.progress.is_shown && command.has("--progress")) return;
  for (const Option& option : command.options)
    for (const std::string& value : option.given)
      if (const std::string note = option.note ? option.note(value) : ""; !note.empty())
        complain(fmt::format("note: {} {}", option.name(), note), command.name);
}

ExitCode carry_out(Command& command, const Words& arguments, std::span<const Command> commands) {
  if (!command.why_unavailable.empty()) return refuse(command.name, command.why_unavailable);
  if (const auto parsed = parse_arguments(command, arguments, commands); !parsed) return parsed.error().show();
  if (!command.body || (command.needs_tools && command.needs_tools())) continue_in_tools();
  ORRERY_CHECK(command.body != nullptr, "orrery-tools to contain every command");
  if (const auto safe = protect_files(command); !safe) {
    if (command.withdraw_report) command.withdraw_report(command, {});
    return refuse(command.name, safe.error());
  }
  if (streams_output(command)) reserve_standard_output();
  print_notes(command);
  show_run_progress(command);
  return command.body();
}

ExitCode dispatch(const Words& words) {
  std::vector<Command> commands = all_commands();
  if (words.empty()) return refuse_text(program_help(commands, false));
  const std::string& first = words.front();
  const Words rest(words.begin() + 1, words.end());
  // The words to be completed are no command line yet.
  if (first == "complete") return complete(rest, commands);
  if (first == "-h" || first == "--help") return help({.command = rest.empty() ? "" : rest.front()});
  if (first == "--version") return EarlyExit{fmt::format("orrery {}\n", program_version()), ExitCode::held}.show();
  const auto command = std::ranges::find(commands, first, &Command::name);
  if (command != commands.end()) return carry_out(*command, rest, commands);
  if (!first.starts_with('-')) return usage_error({}, unknown_command_text(first, commands)).show();
  const std::string option = first.substr(0, first.find('='));
  return usage_error({},
                     fmt::format("unknown option {}{}", in_quotes(option), suggestion(option, {"--help", "--version"})))
      .show();
}

}  // namespace

std::string unknown_command_text(const std::string& word, std::span<const Command> commands) {
  const std::string text = fmt::format("unknown command '{}'", word);
  std::vector<std::string_view> names;
  for (const Command& command : commands) {
    if (!command.why_unavailable.empty()) continue;
    if (std::ranges::count(command.synonyms, word) > 0)
      return fmt::format("{} (did you mean '{}'?)", text, command.name);
    names.push_back(command.name);
  }
  const std::string nearest = suggestion(word, names);
  return text + (nearest.empty() ? manual_hint(word) : nearest);
}

int main(int argc, char** argv, Program program) try {
  secure_standard_streams();
  const Words words(argv + 1, argv + argc);
  remember_command_line(program, words);
  return static_cast<int>(finish(dispatch(words)));
} catch (const std::bad_alloc&) {
  complain("there is not enough memory");
  return static_cast<int>(ExitCode::bad_input);
} catch (const std::exception& error) {
  complain(fmt::format("this is a bug in Orrery: {}", error.what()));
  return static_cast<int>(ExitCode::bug);
}

}  // namespace orrery::cli
