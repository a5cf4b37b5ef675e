#include "apps/cli/common/console.h"

#include <sys/ioctl.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <cstring>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "base/text/json.h"

namespace orrery::cli {

namespace {

ConsoleState unshared_console_state;

}  // namespace

ConsoleState* console_state = &unshared_console_state;

void print(std::string_view text) {
  const std::string shown = for_terminal(text);
  std::fwrite(shown.data(), 1, shown.size(), stdout);
}

void print_line(const nlohmann::ordered_json& json) {
  print(dump_json(json) + "\n");
  std::fflush(stdout);
}

void print_json(const nlohmann::ordered_json& json) { print(dump_json(json, 2) + "\n"); }

void complain(std::string_view text, std::string_view command) {
  complain_text(fmt::format("orrery{}{}: {}\n", command.empty() ? "" : " ", command, text));
}

ExitCode refuse(std::string_view command, std::string_view text) {
  complain(text, command);
  return ExitCode::bad_input;
}

void complain_text(std::string_view text) {
  std::fflush(stdout);
  if (text.empty()) return;
  make_room_for_output();
  const std::string shown = for_terminal(text);
  std::fwrite(shown.data(), 1, shown.size(), stderr);
}

ExitCode refuse_text(std::string_view text) {
  complain_text(text);
  return ExitCode::bad_input;
}

void show_progress_line(std::string_view text) {
  std::fflush(stdout);
  erase_progress_line();
  console_state->shows_progress = true;
  std::fputs(for_terminal(text).c_str(), stderr);
}

void erase_progress_line() {
  if (console_state->shows_progress.exchange(false)) std::fputs("\r\033[K", stderr);
}

void make_room_for_output() {
  erase_progress_line();
  console_state->written = std::chrono::steady_clock::now();
}

Page page() {
  if (::isatty(STDOUT_FILENO) != 1) return {};
  constexpr std::size_t kLeast = 60;
  constexpr std::size_t kMost = 120;
  std::size_t width = 0;
  if (const char* given = std::getenv("COLUMNS"))
    if (const auto number = read_integer(given); number && *number > 0) width = static_cast<std::size_t>(*number);
  winsize size{};
  if (width == 0 && ::ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0) width = size.ws_col;
  // A terminal that does not know its own width is given none.
  if (width == 0) width = Page().width;
  return {std::clamp(width, kLeast, kMost), true};
}

std::string entries_text(const std::vector<CatalogEntry>& entries) {
  std::size_t width = 0;
  constexpr std::size_t kWidestName = 44;  // a longer name gets its own line
  for (const CatalogEntry& entry : entries)
    if (columns(entry.name) <= kWidestName) width = std::max(width, columns(entry.name));
  const std::string indent(width + 4, ' ');
  constexpr std::size_t kLeast = 28;  // what stands beside a name; where there is less room, it goes below it
  const bool stands_below = page().width < indent.size() + kLeast;
  const std::size_t text_width = page().width;
  std::string text;
  for (const CatalogEntry& entry : entries) {
    if (stands_below || columns(entry.name) > width) {
      text += "  " + entry.name + "\n" + wrapped(entry.help, text_width, "      ");
      continue;
    }
    std::string help = wrapped(entry.help, text_width, indent);
    if (help.empty()) help = indent + "\n";
    text += "  " + padded(entry.name, width) + "  " + help.substr(indent.size());
  }
  return text;
}

bool wants_color(ColorChoice choice) {
  if (choice != ColorChoice::automatic) return choice == ColorChoice::always;
  const char* no_color = std::getenv("NO_COLOR");
  if (no_color != nullptr && *no_color != '\0') return false;
  const char* terminal = std::getenv("TERM");
  if (terminal != nullptr && std::strcmp(terminal, "dumb") == 0) return false;
  return ::isatty(STDOUT_FILENO) == 1;
}

}  // namespace orrery::cli
