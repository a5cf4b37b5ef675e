#include "apps/cli/dispatch/help_text.h"

#include <sstream>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "run/terminal.h"

namespace orrery::cli {

namespace {

std::string help_row(const std::string& name, const std::string& help) {
  constexpr std::size_t kTextColumn = 28, kTextWidthMin = 30;
  const std::string indent(kTextColumn, ' '), head = "  " + name;
  const std::string text = wrapped(help, std::max(page().width, kTextColumn + kTextWidthMin), indent);
  return head.size() < kTextColumn ? padded(head, kTextColumn) + text.substr(kTextColumn) : head + "\n" + text;
}

}  // namespace

std::string option_synopsis(const Option& option) {
  return option.value_name.empty() ? option.names : option.names + " " + option.value_name;
}

std::string command_synopsis(const Command& command) {
  std::string text = fmt::format("orrery {} [OPTION ...]", command.name);
  for (const Option& option : command.options) {
    const std::string word = option.names + (option.arity == Arity::one ? "" : "...");
    if (option.is_argument()) text += option.is_required ? " " + word : " [" + word + "]";
  }
  return text;
}

Words long_option_names(const Command& command) {
  Words names{"--help"};
  for (const Option& option : command.options)
    for (const std::string& spelling : option.spellings())
      if (spelling.starts_with("--")) names.push_back(spelling);
  return names;
}

std::string footer_text(const std::string& footer) {
  std::string text = footer.empty() ? "" : "\n";
  std::istringstream lines(footer);
  for (std::string line; std::getline(lines, line);)
    text += line.empty() || line.starts_with(' ') ? line + "\n" : wrapped(line, page().width, "");
  return text;
}

std::string command_help(const Command& command) {
  std::string arguments, options = help_row("-h,--help", "Print this help and exit");
  for (const Option& option : command.options)
    (option.is_argument() ? arguments : options) += help_row(option_synopsis(option), option.help);
  return fmt::format("{}\nUsage: {}\n{}{}\nOptions:\n{}{}", wrapped(command.about, page().width, ""),
                     command_synopsis(command), arguments.empty() ? "" : "\nArguments:\n", arguments, options,
                     footer_text(command.footer));
}

std::string commands_overview(std::span<const Command> commands, bool is_brief) {
  constexpr std::size_t kNameColumns = 11;
  std::string text;
  for (const std::string_view group : {kRunning, kWriting, kReading, kTeaching, kBuilding, kHelping}) {
    std::vector<CatalogEntry> rows;
    Words names;
    for (const Command& command : commands) {
      if (command.group != group || !command.why_unavailable.empty()) continue;
      names.push_back(command.name);
      rows.push_back({padded(command.name, kNameColumns), command.about});
    }
    if (rows.empty()) continue;
    text += is_brief && (group == kBuilding || group == kHelping)
                ? wrapped(fmt::format("{}: {}", group, fmt::join(names, ", ")), page().width, "  ").substr(2)
                : fmt::format("{}:\n{}", group, entries_text(rows));
  }
  return text;
}

}  // namespace orrery::cli
