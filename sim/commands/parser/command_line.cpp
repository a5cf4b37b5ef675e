#include "commands/parser/command_line.h"

#include <algorithm>
#include <exception>
#include <filesystem>
#include <new>

#include <fmt/format.h>

#include "commands/parser/argument_kinds.h"
#include "commands/parser/command_grammar.h"
#include "commands/parser/option_values.h"
#include "commands/parser/tools.h"
#include "commands/parser/usage_error.h"
#include "core/value_text.h"
#include "kit/program_binding.h"
#include "patterns/aliases.h"

namespace orrery::cli {

namespace {

constexpr const char* kAssignmentOptions[] = {"--set", "--program", "--node"};

// Of what is left over: what was probably meant.
std::string explain(const CLI::App* command, const std::vector<std::string>& left_over) {
  const std::string& first = left_over.front();
  const std::string word = first.substr(0, first.find('='));
  const bool is_option = word.size() > 1 && word[0] == '-';

  std::vector<std::string> known;
  std::string text;
  if (is_option) {
    known = option_names(command == nullptr ? "" : command->get_name());
    text = fmt::format("unknown option '{}'", word);
  } else if (command == nullptr) {
    known = command_names();
    text = fmt::format("unknown command '{}'", word);
  } else {
    return fmt::format("unexpected argument '{}'", first);
  }
  return text + suggestion(word, {known.begin(), known.end()});
}

// Says what is wrong: of nothing left over, `otherwise`.
ExitCode refuse_usage(const CommandGrammar& grammar, const std::string& otherwise) {
  const CLI::App* command = grammar.command();
  const std::vector<std::string> left_over = grammar.app().remaining(true);
  const std::string name = command == nullptr ? "" : command->get_name();
  complain(left_over.empty() ? otherwise : explain(command, left_over), name);
  complain_text(fmt::format("see `orrery help{}{}`\n", name.empty() ? "" : " ", name));
  return ExitCode::bad_input;
}

// In `run --set a=1 b=2 x.yaml y.yaml`, the assignments belong to --set and the files do not. The parser cannot tell
// them apart, so the option is repeated before each further assignment.
std::vector<std::string> with_assignments_split(const std::vector<std::string>& arguments) {
  if (arguments.empty() || arguments.front() != "run") return arguments;
  std::vector<std::string> split;
  std::string option;  // that would take a further assignment
  for (const std::string& word : arguments) {
    const std::string name = word.substr(0, word.find('='));
    if (std::ranges::count(kAssignmentOptions, name) > 0)
      option = name;
    else if (std::error_code ignored; word == name || word.starts_with('-') || std::filesystem::exists(word, ignored))
      option.clear();
    else if (!option.empty() && split.back() != option)
      split.push_back(option);
    split.push_back(word);
  }
  return split;
}

ExitCode carry_out(int argc, char** argv) {
  CommandGrammar grammar;
  CLI::App& app = grammar.app();
  for (const char* option : kAssignmentOptions) app.get_subcommand("run")->get_option(option)->allow_extra_args(false);
  try {
    const std::vector<std::string> arguments = with_assignments_split(declared_arguments({argv + 1, argv + argc}));
    app.parse(std::vector<std::string>(arguments.rbegin(), arguments.rend()));
  } catch (const CLI::Success& asked) {
    // Help or version.
    app.exit(asked);
    return ExitCode::held;
  } catch (const CLI::ParseError& wrong) {
    return refuse_usage(grammar, usage_error(grammar.command() == nullptr ? app : *grammar.command(), wrong));
  }
  if (grammar.command() != nullptr && grammar.command()->get_prefix_command())
    grammar.asked().words = app.remaining(true);
  else if (!app.remaining(true).empty())
    return refuse_usage(grammar, {});
  if (grammar.action() == nullptr) {
    complain_text(app.help());
    return ExitCode::bad_input;
  }
  if (const std::string wrong = check_values(grammar); !wrong.empty()) return refuse_usage(grammar, wrong);
  const std::string& command = grammar.command()->get_name();
  if (const std::string wrong = check_argument_kinds(command, grammar.asked()); !wrong.empty())
    return cli::refuse(command, wrong);
  if (const auto bound = read_bindings(grammar.asked().nodes).and_then(bind_programs); !bound)
    return refuse_usage(grammar, bound.error());
  return grammar.action()();
}

}  // namespace

ExitCode help(const std::string& command, bool is_full) {
  // This one would give the help of the command `help`, which was asked for here.
  const CommandGrammar all;
  if (command.empty()) {
    print(is_full ? all.full_help() : all.app().help());
    return ExitCode::held;
  }
  if (is_full) return cli::refuse("help", "--all lists all commands, so it takes no command");
  if (const std::string_view reason = why_unavailable(command); !reason.empty()) {
    complain(reason, command);
    return ExitCode::bad_input;
  }
  const std::vector<std::string> known = command_names();
  if (std::find(known.begin(), known.end(), command) == known.end()) {
    complain(fmt::format("unknown command {}{}", in_quotes(command), suggestion(command, {known.begin(), known.end()})),
             "help");
    return ExitCode::bad_input;
  }
  print(all.app().get_subcommand(command)->help("orrery"));
  return ExitCode::held;
}

std::vector<std::string> command_names() {
  const CommandGrammar grammar;
  std::vector<std::string> names;
  for (const CLI::App* command : grammar.app().get_subcommands({}))
    if (!command->get_group().empty()) names.push_back(command->get_name());
  return names;
}

std::vector<std::string> option_names(const std::string& command) {
  const CommandGrammar grammar;
  const CLI::App* app = command.empty() ? &grammar.app() : nullptr;
  for (const CLI::App* candidate : grammar.app().get_subcommands({}))
    if (candidate->get_name() == command) app = candidate;
  std::vector<std::string> names;
  if (app == nullptr) return names;
  for (const CLI::Option* option : app->get_options())
    for (const std::string& name : option->get_lnames()) names.push_back("--" + name);
  return names;
}

int main(int argc, char** argv, const Tools* tools) try {
  secure_standard_streams();
  set_up_tools(tools, {argv + 1, argv + argc});
  // The words to be completed are no command line yet.
  const std::vector<std::string> words(argv, argv + argc);
  if (words.size() >= 2 && words[1] == "complete")
    return static_cast<int>(finish(complete({words.begin() + 2, words.end()})));
  return static_cast<int>(finish(carry_out(argc, argv)));
} catch (const std::bad_alloc&) {
  complain("there is not enough memory");
  return static_cast<int>(ExitCode::bad_input);
} catch (const std::exception& error) {
  complain(fmt::format("this is a bug in Orrery: {}", error.what()));
  return static_cast<int>(ExitCode::bug);
}

}  // namespace orrery::cli
