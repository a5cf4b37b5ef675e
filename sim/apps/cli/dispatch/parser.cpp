#include "apps/cli/dispatch/parser.h"

#include <algorithm>
#include <cctype>
#include <deque>
#include <filesystem>

#include <fmt/format.h>
#include <CLI/CLI.hpp>

#include "apps/cli/dispatch/file_rules.h"
#include "apps/cli/dispatch/help_text.h"
#include "base/core/value_text.h"
#include "parts/kit/program_binding.h"
#include "scenario/diagnostics.h"

namespace orrery::cli {

namespace {

bool is_existing_path(const std::string& word) {
  std::error_code ignored;
  return std::filesystem::exists(word, ignored);
}

bool takes_assignments(const Option* option) {
  return option != nullptr && option->arity == Arity::repeated && option->value_name.find('=') != std::string::npos;
}

// A value such as -5 is possible, unless the option names a file.
bool is_option_after(const Command& command, const Option& option, const std::string& word) {
  if (word.size() < 2 || word[0] != '-') return false;
  return word[1] == '-' || word == "-h" || option.rule || option.kinds_read || command.find(word) != nullptr;
}

// With an empty variable, `--junit $REPORT --json` and `--junit=$REPORT a.yaml` lack a value, and CLI11 would take the
// next word. An empty value is put in its place, which is refused later.
Words with_missing_values(const Command& command, const Words& arguments) {
  Words words;
  for (auto word = arguments.begin(); word != arguments.end(); ++word) {
    if (*word == "--") {
      words.insert(words.end(), word, arguments.end());
      break;
    }
    const std::string name = word->ends_with('=') ? word->substr(0, word->size() - 1) : *word;
    const Option* option = name.starts_with('-') ? command.find(name) : nullptr;
    if (option != nullptr && option->arity != Arity::flag &&
        (name != *word || (word + 1 != arguments.end() && is_option_after(command, *option, word[1]))))
      words.insert(words.end(), {name, ""});
    else
      words.push_back(*word);
  }
  return words;
}

// In `run --set a=1 b=2 x.yaml y.yaml`, the assignments belong to --set and the files do not. CLI11 cannot tell them
// apart, so the option is repeated before each further assignment. A `--` ends the assignments.
Words with_assignments_split(const Command& command, const Words& arguments) {
  Words split;
  std::string option;  // that would take a further assignment
  bool has_seen_dashes = false;
  for (const std::string& word : arguments) {
    const std::string name = word.substr(0, word.find('='));
    if (word == "--") {
      has_seen_dashes = true;
      if (!std::exchange(option, {}).empty()) continue;
    } else if (has_seen_dashes && word.starts_with('-') && is_existing_path(word)) {
      split.push_back("./" + word);
      continue;
    } else if (takes_assignments(command.find(name))) {
      option = name;
    } else if (word == name || word.starts_with('-') || is_existing_path(word)) {
      option.clear();
    } else if (!option.empty() && split.back() != option) {
      split.push_back(option);
    }
    split.push_back(word);
  }
  return split;
}

// "the scenario is missing: a scenario's name or a file", "--seed needs a value: --seed N".
std::string missing_text(const Option& option) {
  if (!option.is_argument()) return fmt::format("{0} needs a value: {0} {1}", option.name(), option.value_name);
  std::string what = option.help;
  what[0] = static_cast<char>(std::tolower(static_cast<unsigned char>(what[0])));
  return fmt::format("the {} is missing: {}", option.name(), what);
}

// Splits the words among the options. It knows no types, so that each error is worded in one place.
class WordSplitter {
 public:
  explicit WordSplitter(Command& command) : command_(command) {
    app_.allow_extras();
    for (const Option& option : command.options) add(option, slots_.emplace_back());
  }

  // Fills Option::given, also after an error, which it returns.
  std::string split(const Words& words) {
    std::string error;
    try {
      app_.parse(Words(words.rbegin(), words.rend()));
    } catch (const CLI::CallForHelp&) {
      asks_for_help_ = true;
    } catch (const CLI::ParseError& wrong) {
      error = error_text(wrong);
    }
    for (std::size_t i = 0; i < slots_.size(); ++i) {
      Option& option = command_.options[i];
      option.given = option.arity != Arity::flag ? slots_[i].option->results() : Words(slots_[i].is_set ? 1 : 0);
    }
    return error;
  }

  bool asks_for_help() const { return asks_for_help_; }
  Words left_over() const {
    Words words = app_.remaining();
    std::erase(words, "--");
    return words;
  }

 private:
  struct Slot {
    CLI::Option* option = nullptr;
    bool is_set = false;
    std::string value;
    Words values;
  };

  void add(const Option& option, Slot& slot) {
    if (option.arity == Arity::flag)
      slot.option = app_.add_flag(option.names, slot.is_set);
    else if (option.arity == Arity::one)
      slot.option = app_.add_option(option.names, slot.value);
    else
      slot.option = app_.add_option(option.names, slot.values);
    if (option.arity == Arity::repeated) slot.option->allow_extra_args(false);
    if (option.splits_at_commas) slot.option->delimiter(',');
    slot.option->required(option.is_required);
  }

  // CLI11 names the option only in the text of its error.
  std::string error_text(const CLI::ParseError& wrong) const {
    std::string said = wrong.what();
    for (std::size_t i = 0; i < slots_.size(); ++i) {
      const Option& option = command_.options[i];
      const std::string name = option.name();
      const std::size_t count = slots_[i].option->count();
      if (dynamic_cast<const CLI::RequiredError*>(&wrong) != nullptr) {
        if (option.is_required && count == 0) return missing_text(option);
      } else if (said.starts_with(name + ":") || said.find(" " + name + " ") != std::string::npos) {
        if (dynamic_cast<const CLI::ConversionError*>(&wrong) != nullptr) return name + " takes no value";
        return option.arity == Arity::one && count > 1 ? name + " may be given once" : missing_text(option);
      }
    }
    return said;
  }

  Command& command_;
  CLI::App app_;
  std::deque<Slot> slots_;  // one for each option
  bool asks_for_help_ = false;
};

std::string hint_for(const Command& command, std::string_view word) {
  const auto hint = std::ranges::find(command.hints, word, &Hint::word);
  return hint == command.hints.end() ? "" : "; " + hint->advice;
}

std::string unknown_word_text(const Command& command, const std::string& word, std::span<const Command> others) {
  if (word.size() < 2 || word[0] != '-')
    return fmt::format("unexpected argument {}{}", in_quotes(word), hint_for(command, ""));
  const std::string name = word.substr(0, word.find('='));
  const std::string text = "unknown option " + in_quotes(name);
  if (const std::string hint = hint_for(command, name); !hint.empty()) return text + hint;
  Words owners;
  for (const Command& other : others)
    if (other.why_unavailable.empty() && other.find(name) != nullptr) owners.push_back("`orrery " + other.name + "`");
  if (!owners.empty()) return fmt::format("{}; it belongs to {}", text, one_of({owners.begin(), owners.end()}));
  const Words known = long_option_names(command);
  return text + suggestion(name, {known.begin(), known.end()});
}

std::string store_values(const Command& command) {
  for (const Option& option : command.options)
    for (const std::string& value : option.given) {
      if (value.empty() && option.arity != Arity::flag) return missing_text(option);
      if (const std::string needed = option.store ? option.store(value) : ""; !needed.empty())
        return (option.is_argument() ? "expected " : option.name() + " needs ") + needed;
    }
  return {};
}

std::string check_combinations(const Command& command) {
  for (const Option& option : command.options) {
    if (option.given.empty()) continue;
    for (const std::string& needed : option.needed)
      if (!command.has(needed)) return fmt::format("{} requires {}", option.name(), needed);
    for (const auto& [other, reason] : option.conflicts)
      if (command.has(other))
        return fmt::format("{} and {} contradict each other{}{}", option.name(), other, reason.empty() ? "" : ": ",
                           reason);
  }
  return command.check ? command.check(command) : "";
}

std::string bind_given_programs(const Command& command) {
  const auto option = std::ranges::find_if(command.options, &Option::binds_programs);
  if (option == command.options.end()) return {};
  const auto bound = read_bindings(option->given).and_then(bind_programs);
  return bound ? "" : bound.error();
}

// `error` is that of splitting the words, if there was one.
tl::expected<void, EarlyExit> store_arguments(const Command& command, std::string error) {
  if (error.empty()) error = store_values(command);
  if (error.empty()) error = output_name_error(command);
  if (error.empty()) error = check_combinations(command);
  if (!error.empty()) return tl::unexpected(usage_error(command.name, error));
  if (error = wrong_input_error(command); !error.empty())
    return tl::unexpected(EarlyExit{fmt::format("orrery {}: {}\n", command.name, error)});
  if (error = bind_given_programs(command); !error.empty()) return tl::unexpected(usage_error(command.name, error));
  return {};
}

}  // namespace

ExitCode EarlyExit::show() const {
  code == ExitCode::held ? print(text) : complain_text(text);
  return code;
}

EarlyExit usage_error(std::string_view command, std::string_view text) {
  return {fmt::format("orrery{0}{1}: {2}\nsee `orrery help{0}{1}`\n", command.empty() ? "" : " ", command, text)};
}

tl::expected<void, EarlyExit> parse_arguments(Command& command, const Words& arguments,
                                              std::span<const Command> others) {
  WordSplitter splitter(command);
  std::string error = splitter.split(with_assignments_split(command, with_missing_values(command, arguments)));
  if (splitter.asks_for_help()) return tl::unexpected(EarlyExit{command_help(command), ExitCode::held});
  if (command.passes_arguments_on) return {};
  withdraw_earlier_reports(command);

  const Words left = splitter.left_over();
  if (!left.empty()) error = unknown_word_text(command, left.front(), others);
  auto stored = store_arguments(command, error);
  if (!stored && command.withdraw_report) command.withdraw_report(command, left);
  return stored;
}

}  // namespace orrery::cli
