#include "commands/parser/help_formatter.h"

#include <algorithm>
#include <sstream>
#include <utility>

#include <fmt/ranges.h>

#include "commands/common/console.h"
#include "run/terminal.h"

namespace orrery::cli {

namespace {

constexpr std::size_t kTextColumn = 28;

// Behind a name, without the final newline.
std::string beside_a_name(const std::string& text) {
  constexpr std::size_t kLeast = 30;
  const std::size_t width = page().width;
  std::string lines = wrapped(text, width > kTextColumn + kLeast ? width - kTextColumn : kLeast, "");
  if (!lines.empty()) lines.pop_back();
  return lines;
}

// Lines that are indented are commands to be typed, and are left as they are.
std::string footer_text(const std::string& footer) {
  std::string text = footer.empty() ? "" : "\n";
  std::istringstream lines(footer);
  for (std::string line; std::getline(lines, line);)
    text += line.empty() || line.starts_with(' ') ? line + "\n" : wrapped(line, page().width, "");
  return text;
}

}  // namespace

HelpFormatter::HelpFormatter() {
  column_width(kTextColumn);
  label("OPTIONS", "OPTION ...");
  label("SUBCOMMAND", "COMMAND");
  label("Positionals", "Arguments");
}

std::string HelpFormatter::make_description(const CLI::App* app) const {
  return wrapped(app->get_description(), page().width, "") + "\n";
}

std::string HelpFormatter::make_help(const CLI::App* app, std::string name, CLI::AppFormatMode) const {
  if (app->get_parent() != nullptr || app->get_subcommands({}).empty())
    return make_full_help(app, std::move(name), app->get_footer());
  std::string text = make_description(app) + "Usage: orrery COMMAND [ARGUMENT ...]\n\n";
  std::vector<std::string> groups;
  for (const CLI::App* command : app->get_subcommands({}))
    if (!command->get_group().empty() && std::ranges::count(groups, command->get_group()) == 0)
      groups.push_back(command->get_group());
  for (const std::string& group : groups) {
    std::vector<CatalogEntry> rows;
    std::vector<std::string> names;
    for (const CLI::App* command :
         app->get_subcommands([&](const CLI::App* one) { return one->get_group() == group; })) {
      names.push_back(command->get_name());
      rows.push_back({padded(command->get_name(), 11), command->get_description()});
    }
    text += group == kBuildGroup || group == kHelpGroup
                ? wrapped(fmt::format("{}: {}", group, fmt::join(names, ", ")), page().width, "  ").substr(2)
                : fmt::format("{}:\n{}", group, entries_text(rows));
  }
  return text + footer_text(app->get_footer());
}

// How many empty lines stand before a footer is another matter in each version of CLI11.
std::string HelpFormatter::make_full_help(const CLI::App* app, std::string name, const std::string& footer) const {
  std::string text = CLI::Formatter::make_help(app, std::move(name), CLI::AppFormatMode::Normal);
  text.resize(text.find_last_not_of('\n') + 1);
  return text + '\n' + footer_text(footer);
}

std::string HelpFormatter::make_subcommand(const CLI::App* command) const {
  std::ostringstream out;
  CLI::detail::format_help(out, command->get_name(), beside_a_name(command->get_description()), kTextColumn);
  return out.str();
}

std::string HelpFormatter::make_option_opts(const CLI::Option* option) const {
  if (option->get_positional() || option->get_type_size() == 0) return "";
  return " " + option->get_type_name();
}

std::string HelpFormatter::make_option_desc(const CLI::Option* option) const {
  return beside_a_name(option->get_description());
}

}  // namespace orrery::cli
