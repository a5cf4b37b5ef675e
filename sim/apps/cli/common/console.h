// Standard output and standard error as the commands use them.
#pragma once

#include <atomic>
#include <chrono>
#include <string>
#include <string_view>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "apps/cli/common/exit_code.h"
#include "run/terminal.h"

namespace orrery::cli {

// What a process shares with its children about the two streams (dispatch/standard_streams.h).
struct ConsoleState {
  std::atomic<int> output_error = 0;  // errno of the first failed write to standard output
  std::atomic<bool> shows_progress = false;
  std::atomic<std::chrono::steady_clock::time_point> written = {};  // when the user last got something to read
  std::atomic<double> runs_simulated = 0;  // the sum of the shares that SimulatedShare has counted
};
extern ConsoleState* console_state;

// This and the following functions show control characters as text (for_terminal).
void print(std::string_view text);
// One document on a line of its own, at once.
void print_line(const nlohmann::ordered_json& json);
// One indented document.
void print_json(const nlohmann::ordered_json& json);
// "orrery: text", on standard error; of a command that is named, "orrery run: text".
void complain(std::string_view text, std::string_view command = {});
// The same, and the exit code for it.
ExitCode refuse(std::string_view command, std::string_view text);
// Text that says itself where it is from, such as diagnostics: on standard error as it is.
void complain_text(std::string_view text);
ExitCode refuse_text(std::string_view text);
// Standard error must be a terminal. The next output erases the line.
void show_progress_line(std::string_view text);
void erase_progress_line();
// Call this before a write to a stream that may lead to the terminal.
void make_room_for_output();

// How text on standard output is laid out: on a terminal, whose width COLUMNS tells or else the terminal itself, within
// 60 to 120 columns and with long lines broken; anywhere else always the same.
Page page();

struct CatalogEntry {
  std::string name;
  std::string help;
};

// Rows of two columns, as wide as the page.
std::string entries_text(const std::vector<CatalogEntry>& entries);

enum class ColorChoice { automatic, always, never };
// With `automatic`: on a terminal, unless NO_COLOR is set to anything (no-color.org) or the terminal is dumb.
bool wants_color(ColorChoice choice);

}  // namespace orrery::cli
