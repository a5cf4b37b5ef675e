// Standard output and standard error as the commands use them.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "commands/common/exit_code.h"
#include "run/terminal.h"

namespace orrery::cli {

// Opens what the caller has closed, so that no file or pipe of ours becomes standard output by accident. First of all.
void secure_standard_streams();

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
// Clears the current line of standard error, which must be a terminal.
void erase_progress_line();

// Flushes; a standard output that could not be written turns `code` into bad_input and is complained about.
ExitCode finish(ExitCode code);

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
