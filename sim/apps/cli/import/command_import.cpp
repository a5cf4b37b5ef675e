#include "apps/cli/import/command_import.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "apps/cli/common/progress_line.h"
#include "apps/cli/dispatch/named_output.h"
#include "base/text/json.h"
#include "base/text/shell_word.h"
#include "base/text/words.h"
#include "bridges/trace_import/import.h"
#include "run/text_table.h"

namespace orrery::cli {

namespace {

// The first row has the titles. A name that would widen the whole table gets a line of its own.
std::string fit_table(TableRows rows, const Paint& paint) {
  constexpr std::size_t kNameColumnsMax = 48;
  std::vector<std::string> long_names;
  for (std::vector<std::string>& cells : rows) {
    long_names.push_back(columns(cells.front()) > kNameColumnsMax ? std::exchange(cells.front(), "") : "");
    if (cells.back().starts_with("✗")) cells.back() = paint.verdict(Verdict::failed, cells.back());
  }
  const std::string table = table_text(rows);
  const std::vector<std::string_view> lines = parts_between(table, "\n");
  std::string text;
  for (std::size_t i = 0; i < rows.size(); ++i)
    text += fmt::format("{}{}\n", long_names[i].empty() ? "" : "  " + long_names[i] + "\n", lines[i]);
  return text;
}

std::string import_text(const trace_import::ImportReport& report, const ImportOptions& options) {
  constexpr std::size_t kHeadingColumns = 11;
  const Paint paint(wants_color(options.color));
  const auto line = [](std::string_view text, std::size_t indent = 0) {
    return hanging(text, indent, {page().width, true}) + "\n";
  };
  TableRows operations{trace_import::fit_columns()}, calls{trace_import::call_columns()};
  for (const trace_import::OperationFit& operation : report.operations) operations.push_back(fit_cells(operation));
  for (const trace_import::CallFit& call : report.calls) calls.push_back(call_cells(call));
  const bool differs = structure_differs(report);
  std::string text = differs ? line(paint.verdict(Verdict::failed, "✗") + " " + structure_sentence(report)) + "\n" : "";
  text += line(report.summary) + line(trace_import::kFitLegend) + "\n";
  if (!report.calls.empty()) text += fit_table(std::move(calls), paint) + "\n";
  text += fit_table(std::move(operations), paint) + "\n";
  if (!report.calls.empty() && !differs) text += line(structure_sentence(report));
  text += line(fit_sentence(report)) + "\n";
  for (const trace_import::ImportNote& note : report.notes)
    for (const std::string& item : note.items) {
      text += paint.bold(padded(&item == &note.items.front() ? note.heading : "", kHeadingColumns));
      text += line(item, kHeadingColumns);
    }
  if (std::ranges::count(report.tallies, std::string_view("hidden_words"), &trace_import::Tally::key) > 0)
    text += "\nTo keep the hidden words, add --keep-names.\n";
  if (options.output.empty())
    return text + fmt::format("\nNothing was written. To keep the draft, add -o {}\n", shell_word(report.file_name));
  return text + fmt::format(
                    "\nWrote {0}. Check the lines marked \"assumed\", set your peak load, and try:\n  orrery {1} {0}\n",
                    shell_word(options.output), report.run_error ? "validate" : "weak-points");
}

// A large import tells each tenth of its work, also in a log. A pipe has no known size, so its spans count too.
class ImportMilestones {
 public:
  bool passes_one(const trace_import::ImportProgress& now) {
    constexpr std::int64_t kSpansPerMilestone = 100'000;
    by_spans_ = std::max(by_spans_, now.spans / kSpansPerMilestone);
    const std::int64_t reached = by_spans_ + static_cast<std::int64_t>(10 * now.share);
    return by_spans_ > 0 && std::exchange(passed_, reached) != reached;
  }

 private:
  std::int64_t by_spans_ = 0, passed_ = 0;
};

}  // namespace

ExitCode import_command(const ImportOptions& options) {
  ProgressLine progress(options.progress);
  ImportMilestones milestones;
  const auto words = options.keeps_names ? trace_import::UnknownWords::kept : trace_import::UnknownWords::hidden;
  const auto report = trace_import::import_traces(options.traces, words, [&](const trace_import::ImportProgress& now) {
    if (milestones.passes_one(now)) progress.skip_pause();
    progress.tell([&](double) {
      return options.progress ? dump_json({{"text", now.text}, {"share", now.share}})
                              : fmt::format("{:.0f}%  {}", 100 * now.share, now.text);
    });
  });
  progress.clear();
  if (!report) return refuse("import", report.error());

  if (!options.output.empty())
    if (const auto written = write_new_output(options.output, report->scenario); !written)
      return refuse("import", written.error());
  options.json ? print_json(import_json(*report)) : print(import_text(*report, options));
  const std::optional<RunError>& error = report->run_error;
  if (!error) return ExitCode::held;
  error->kind == RunError::Kind::input ? complain_text(error->text) : complain(error->text, "import");
  return error->kind == RunError::Kind::died ? ExitCode::bug : ExitCode::undecided;
}

}  // namespace orrery::cli
