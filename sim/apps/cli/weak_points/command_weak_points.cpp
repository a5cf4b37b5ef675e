#include "apps/cli/weak_points/command_weak_points.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include "apps/cli/common/loading.h"
#include "apps/cli/common/progress_line.h"
#include "apps/cli/gate/checks.h"
#include "base/input/input_report.h"
#include "base/output/interrupt.h"
#include "base/text/json.h"
#include "base/text/shell_word.h"
#include "parts/kit/program_binding.h"
#include "run/programs.h"
#include "run/text_table.h"
#include "study/trials/answer_cache.h"
#include "study/weak_points/gate.h"
#include "study/weak_points/report_json.h"
#include "study/weak_points/search.h"
#include "study/weak_points/wording.h"

namespace orrery::cli {

namespace {

std::string explain_line(const weak_points::Cell& cell, const weak_points::Report& report,
                         const WeakPointsOptions& options) {
  std::string text = "orrery explain " + shell_word(options.scenario);
  if (!options.as.empty()) text += " --as " + shell_word(options.as);
  if (options.seed) text += fmt::format(" --seed {}", report.seed);
  if (!report.variant.empty()) text += " --variant " + shell_word(report.variant);
  for (const std::string& change : options.set) text += " --set " + shell_word(change);
  return text + binding_options() + " " + trials::option_of(cell.overrides);
}

class WeakPointsText {
 public:
  WeakPointsText(const weak_points::Report& report, const WeakPointsOptions& options)
      : report_(report), options_(options), paint_(wants_color(options.color)) {}

  std::string str() const {
    std::string head = report_.variant.empty() ? "" : fmt::format("Variant {}.", report_.variant);
    for (const std::string& note : report_.notes) head += fmt::format("{}{}", head.empty() ? "" : " ", note);
    const std::string top = (head.empty() ? "" : line(head) + "\n") + headlines() + answer();
    if (options_.quiet) return top + line(summary_of(report_));
    const std::string bottom = "\n" + line(std::string(weak_points::kLegend)) + line(summary_of(report_));
    if (options_.all) return top + matrix(report_.cells.size()) + every_cell() + bottom;
    // The matrix also has a heading, and the last line names --all.
    const std::ptrdiff_t room = kLinesMax - 2 - std::ranges::count(top + bottom, '\n');
    auto rows = static_cast<std::size_t>(std::max(kRowsMin, room));
    while (rows > kRowsMin && std::ranges::count(matrix(rows), '\n') > room + 1) --rows;
    return top + matrix(rows) + bottom + line(omitted(rows));
  }

  std::string gate_text(const weak_points::Gate& gate) const {
    std::string text = "\n";
    for (const weak_points::GateItem& item : gate.items)
      if (!item.needs.empty())
        text += line(item.cell == nullptr
                         ? item.text
                         : fmt::format("Not accepted: {} ({})", item.name, label_of(*item.cell, report_.is_healthy)));
    // The line is never wrapped, so that it can be copied.
    if (!gate.accept_line.empty())
      text += fmt::format("To tolerate this, put this line in the scenario:\n  {}\n\n", gate.accept_line);
    return text + fmt::format("Verdict  {}\n", paint_.verdict(gate.verdict, gate.summary));
  }

 private:
  using Row = std::vector<std::size_t>;
  static constexpr std::ptrdiff_t kLinesMax = 30, kRowsMin = 4;
  static constexpr std::size_t kHeadlinesMax = 3;

  static std::string line(const std::string& text, std::size_t indent = 0) {
    return std::string(indent, ' ') + hanging(text, indent, {page().width, true}) + "\n";
  }

  // It is never broken across lines, so that it can be copied.
  std::string command(const weak_points::Cell& cell) const {
    return fmt::format("  {}\n", paint_.faint(explain_line(cell, report_, options_)));
  }

  // Damage comes first, and is never left out.
  std::size_t headlines_shown() const {
    const std::vector<weak_points::Headline> all = headlines_of(report_);
    const auto damaging = static_cast<std::size_t>(std::ranges::count_if(
        all, [&](const weak_points::Headline& one) { return report_.cells[one.cell].effect.has(Cost::damaged); }));
    return options_.all ? all.size() : std::min(all.size(), std::max(damaging, kHeadlinesMax));
  }

  std::string headlines() const {
    std::vector<weak_points::Headline> all = headlines_of(report_);
    if (all.empty()) return {};
    all.resize(headlines_shown());
    std::string text;
    for (const auto& [cell, sentence] : all) text += headline(sentence, report_.cells[cell]);
    return text + "\n";
  }

  std::string headline(const std::string& sentence, const weak_points::Cell& cell) const {
    return fmt::format("{}\n{}", paint_.bold(hanging(sentence, 0, {page().width, true})), command(cell));
  }

  std::vector<std::string> limit_changes() const {
    std::vector<std::string> all;
    for (const weak_points::AssumedLimit& limit : report_.limits)
      for (const weak_points::LimitChange& change : limit.changes)
        all.push_back(headline(sentence_of(limit, change), change.result));
    return all;
  }

  // They get the room that the weak points leave, but at least one is shown.
  std::size_t limit_changes_shown() const {
    const std::size_t room = kHeadlinesMax - std::min(headlines_of(report_).size(), kHeadlinesMax - 1);
    return options_.all ? limit_changes().size() : std::min(limit_changes().size(), room);
  }

  std::string answer() const {
    const std::string sentences = answer_of(report_);
    if (sentences.empty()) return {};
    std::vector<std::string> changes = limit_changes();
    changes.resize(limit_changes_shown());
    return fmt::format("{}{}\n", line(sentences), fmt::join(changes, ""));
  }

  // The worst rows, in the order of the scenario.
  std::vector<Row> worst_rows(std::size_t count) const {
    std::vector<Row> rows = rows_of(report_);
    std::ranges::stable_sort(rows, {}, [&](const Row& row) {
      std::pair worst(true, weak_points::Effect().severity());
      for (const std::size_t i : row)
        worst = std::min(
            worst, {report_.cells[i].surprise == weak_points::Surprise::none, report_.cells[i].effect.severity()});
      return std::pair(report_.cells[row.front()].stress != weak_points::Stress::surge, worst);
    });
    rows.resize(std::min(rows.size(), count));
    std::ranges::sort(rows);
    return rows;
  }

  std::string matrix(std::size_t rows) const {
    TableRows table{{""}};
    for (const weak_points::Stress stress : weak_points::kGroupStresses) table[0].push_back(column_title(stress));
    std::string others;
    for (const Row& row : worst_rows(rows)) {
      const weak_points::Cell& first = report_.cells[row.front()];
      if (row.size() == 1) {
        others += fmt::format("  {}: {}\n", row_title(first), label_of(first, report_.is_healthy));
        continue;
      }
      // Each cost of a cell has a line of its own.
      const std::size_t top = table.size();
      for (std::size_t column = 0; column < row.size(); ++column) {
        const std::vector<std::string> labels = labels_of(report_.cells[row[column]], report_.is_healthy);
        table.resize(std::max(table.size(), top + labels.size()), std::vector<std::string>(row.size() + 1));
        for (std::size_t i = 0; i < labels.size(); ++i) table[top + i][column + 1] = labels[i];
      }
      table[top][0] = row_title(first);
    }
    return (table.size() > 1 ? table_text(table) : "") + others;
  }

  std::string every_cell() const {
    std::string text;
    for (const weak_points::Cell& cell : report_.cells) {
      if (cell.effect.is_harmless() && !cell.is_undecided() && cell.why_skipped.empty()) continue;
      text += fmt::format("\n{}\n{}", paint_.bold(title_of(cell)), line(sentence_of(cell), 2));
      for (const std::string& detail : details_of(cell)) text += line(detail, 2);
      if (cell.has_result()) text += command(cell);
    }
    return text;
  }

  std::string omitted(std::size_t rows_shown) const {
    const auto more = [](std::size_t all, std::size_t shown, std::string_view noun) {
      return all > shown ? counted_noun(all - shown, noun) + ", " : "";
    };
    const std::string hidden = more(headlines_of(report_).size(), headlines_shown(), "more weak point") +
                               more(limit_changes().size(), limit_changes_shown(), "more changed result") +
                               more(rows_of(report_).size(), rows_shown, "more row");
    return fmt::format("--all adds {}{}each fault's operations, recovery and command.", hidden,
                       hidden.empty() ? "" : "and ");
  }

  const weak_points::Report& report_;
  const WeakPointsOptions& options_;
  Paint paint_;
};

CheckSuite suite_of(const weak_points::Gate& gate, const weak_points::Report& report,
                    const WeakPointsOptions& options) {
  CheckSuite suite{report.variant.empty() ? report.scenario : report.scenario + " " + report.variant};
  for (const weak_points::GateItem& item : gate.items) {
    GateCheck& check = suite.checks.emplace_back(
        GateCheck{item.name, exit_code(item.verdict), item.text, item.verdict == Verdict::unchecked});
    if (item.needs.empty()) continue;
    check.message += "\nto tolerate it: " + gate.accept_line;
    if (item.cell != nullptr) check.replay = explain_line(*item.cell, report, options);
  }
  return suite;
}

ExitCode print_gate(const weak_points::Report& report, const WeakPointsOptions& options) {
  const weak_points::Gate gate = gate_of(report);
  if (options.json) {
    nlohmann::ordered_json json = weak_points::report_json(report);
    json["verdict"] = verdict_text(gate.verdict);
    if (!gate.accept_line.empty()) json["accept_line"] = gate.accept_line;
    print(dump_json(json) + "\n");
  } else {
    const WeakPointsText text(report, options);
    print(text.str() + text.gate_text(gate));
  }
  const ExitCode written = write_junit("weak-points", options.junit, {suite_of(gate, report, options)});
  // A signal can also come after the search, and the JUnit report then has an error.
  return worse(worse(exit_code(gate.verdict), written),
               output::is_interrupted() ? ExitCode::undecided : ExitCode::held);
}

// Signals are deferred only once the scenario is read, which may wait for standard input.
tl::expected<weak_points::Report, RunError> search_weak_points(const WeakPointsOptions& options,
                                                               std::optional<output::DeferredSignals>& deferred) {
  const auto bad_input = [](const std::string& error) {
    return tl::unexpected(RunError{RunError::Kind::input, error});
  };
  const auto text = read_text(options.scenario, options.as);
  if (!text) return bad_input(text.error());
  const auto variants = load_each(*text, options.variant, options.set);
  if (!variants) return bad_input(variants.error());
  if (const std::string error = binding_error(*variants); !error.empty()) return bad_input(error);
  if (!options.progress) complain_text(variants->front().warnings.str());

  ProgressLine progress(options.progress);
  weak_points::Request request{{variants->front().variant, variants->front().overrides}};
  request.seed = options.seed;
  const auto cache = trials::open_answer_cache();
  request.runner = {options.jobs == 0 ? available_processors() : options.jobs, output::is_interrupted, cache.get()};
  request.on_progress = [&](const weak_points::Report& so_far) {
    progress.tell([&](double seconds) {
      const std::size_t left = so_far.planned - std::min(so_far.planned, so_far.runs);
      if (!options.progress)
        return fmt::format(
            "run {} of at least {}{}", so_far.runs, so_far.planned,
            so_far.runs == 0 ? "" : ", at least " + time_left_text(left, static_cast<double>(so_far.runs) / seconds));
      return dump_json(
          {{"runs", so_far.runs}, {"planned", so_far.planned}, {"report", weak_points::report_json(so_far)}});
    });
  };
  deferred.emplace();
  auto report = find_weak_points(*text, request);
  progress.clear();
  return report;
}

}  // namespace

ExitCode weak_points_command(const WeakPointsOptions& options) {
  std::optional<output::DeferredSignals> deferred;
  const auto report = search_weak_points(options, deferred);
  if (!report) {
    const RunError& error = report.error();
    error.kind == RunError::Kind::input ? complain_text(error.text) : complain(error.text, "weak-points");
    const ExitCode code = error.kind == RunError::Kind::died ? ExitCode::bug : ExitCode::bad_input;
    return worse(code, write_junit("weak-points", options.junit,
                                   {{options.scenario, {{"the search completes", code, error.text}}}}));
  }
  if (options.is_gate()) return print_gate(*report, options);
  print(options.json ? dump_json(weak_points::report_json(*report)) + "\n" : WeakPointsText(*report, options).str());
  std::fflush(stdout);
  output::raise_deferred_signal();
  return ExitCode::held;
}

}  // namespace orrery::cli
