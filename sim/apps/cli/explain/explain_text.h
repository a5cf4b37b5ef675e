// The report of `explain` as text. Options and commands are never broken across lines, so that they can be copied.
#pragma once

#include <string>

#include "run/terminal.h"
#include "study/explain/explain.h"

namespace orrery::cli {

struct ExplainLayout {
  std::size_t width = 80;
  std::size_t rows_max = 40;  // in a preview, a line that the terminal wraps counts as several
  bool shows_all = false;     // everything, in any number of rows
  Paint paint = Paint();
  bool shows_findings = true;  // otherwise only the remedies and the summary
  bool offers_apply = true;
};

// `command` repeats the explained run. Without it the report is provisional, and has no closing lines.
std::string explanation_text(const explain::Report& report, const std::string& command, const ExplainLayout& layout);

// Without its options.
std::string remedy_text(const explain::Remedy& remedy, std::size_t number, const ExplainLayout& layout);

}  // namespace orrery::cli
