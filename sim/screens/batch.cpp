#include "screens/batch.h"

#include <algorithm>
#include <array>
#include <tuple>

#include <fmt/format.h>

#include "patterns/registry.h"
#include "run/bottleneck.h"
#include "run/checks.h"
#include "run/comparisons.h"
#include "run/expectation_text.h"
#include "run/harm_tally.h"
#include "run/idle_faults.h"
#include "run/report_data.h"
#include "run/report_end.h"
#include "run/run.h"
#include "run/seed_summary.h"
#include "screens/words.h"
#include "view/actions/branch_scenario.h"

namespace orrery::screens {

namespace {

constexpr std::uint64_t kBatchSeeds = 100, kSeedsInRow = 10;
constexpr std::size_t kBatchNotesMax = 5;

Part figure_table(const Outline& outline, const std::vector<RunResult>& results) {
  SeedSummary summary;
  for (const RunResult& result : results) summary.add(result);
  Part table = group(Part::Type::table, {group(Part::Type::row, {})}, "Figures over the seeds");
  for (const char* title : {"Figure", "Lowest", "Median", "Highest"})
    add_text(table.parts.back().parts, title, Shade::quiet);
  for (std::size_t i = 0; i < outline.sentence.figures.size(); ++i) {
    const Expectation& figure = outline.sentence.figures[i];
    const std::optional<SeedSpread> spread = summary.told(i);
    if (!spread) continue;
    std::string name = outline.faults.claim(claim_text(figure));
    std::ranges::replace(name, '_', ' ');
    if (spread->seeds < results.size()) name += fmt::format(" (at {} seeds)", spread->seeds);
    Parts row{text(name)};
    for (const double value : {spread->lowest, spread->median, spread->highest})
      row.push_back(text(figure_text(find_metric(figure.subject)->unit, value)));
    table.parts.push_back(group(Part::Type::row, std::move(row)));
  }
  return table;
}

std::vector<std::string> seed_notes(const Outline& outline, const std::vector<RunResult>& results) {
  std::vector<std::string> notes;
  for (const RunResult& result : results)
    if (const auto checks = findings_of({&result, 1}, {}); !passes(checks.front().verdict))
      notes.push_back(fmt::format("Seed {}: {}", result.seed, outline.faults.claim(checks.at(1).figure)));
  if (notes.empty() && !results.empty() && expects_nothing(results.front())) {
    LowestSuccess success;
    for (const RunResult& result : results) success.add(result);
    notes.push_back("The scenario sets no expectations" + success.clause());
  }
  std::map<std::string, std::size_t> idle_seeds;
  for (const RunResult& result : results)
    for (const Check& check : checks_of(result))
      if (check.subject == Check::Subject::fault) ++idle_seeds[check.name + " was not tested: " + check.figure];
  for (const auto& [words, seeds] : idle_seeds)
    notes.push_back(fmt::format("At {} of {} seeds, {}", seeds, results.size(), words));
  if (const std::string words = unmodelled_text(results, {}); !words.empty()) notes.push_back(words);
  return notes;
}

}  // namespace

void Batch::search() {
  const Source& source = searched().as_run;
  const auto loaded = load_scenario_text(source.scenario_text(), source.load_options());
  scenario_ = loaded ? std::optional(*loaded) : std::nullopt;
  results_.clear();
  badges_.clear();
  errors_.clear();
  summary_.clear();
  start({.command = StartJob::Command::seeds, .runs = kBatchSeeds});
}

void Batch::read_progress(const Json& line) {
  if (!line.contains("seed") || !scenario_) return;
  const std::uint64_t seed = count_in(line, "seed");
  if (line.contains("error"))
    errors_[seed] = text_in(line, "error");
  else if (auto result = result_from_json(line))
    badges_[seed] = badge_of(*scenario_, results_[seed] = *std::move(result));
  else
    errors_[seed] = result.error();
  set_share(results_.size() + errors_.size(), kBatchSeeds);
}

void Batch::read_report(const Json& /*report*/) {
  if (!scenario_) return;
  const Outline outline = outline_of({&*scenario_, 1});
  std::vector<RunResult> results;
  HarmTally harms;
  for (const auto& [seed, result] : results_) harms.add({}, results.emplace_back(result));
  if (Part table = figure_table(outline, results); table.parts.size() > 1) summary_.push_back(std::move(table));
  for (const std::string& phrase : harms.phrases()) add_text(summary_, "Finding: " + phrase);
  if (const std::string line = HarmNames(results).accept_line(); !line.empty()) {
    add_text(summary_, std::string(word("acceptHint")));
    summary_.push_back(strong(line));
  }
  std::vector<std::string> notes;
  notes.reserve(errors_.size());
  for (const auto& [seed, why] : errors_) notes.push_back(fmt::format("Seed {}: {}", seed, why));
  std::ranges::move(seed_notes(outline, results), std::back_inserter(notes));
  notes.resize(std::min(notes.size(), kBatchNotesMax));
  for (std::string& note : notes) {
    std::ranges::replace(note, '_', ' ');
    add_text(summary_, note, Shade::quiet);
  }
  if (!scenario_->variant.empty())
    add_text(summary_, "Expectations that compare variants are not checked here.", Shade::quiet);
}

std::string Batch::start_label() const { return fmt::format("Run {} seeds", kBatchSeeds); }

Parts Batch::introduction() {
  const Part vary = button("vary", "Vary settings…", "Compare settings over many seeds, or find the best ones",
                           [this] { requests().add(OpenBatch{}); });
  Parts parts{text("One run can be lucky. Run the scenario at many seeds, or vary its settings to compare designs."),
              group(Part::Type::buttons, {vary})};
  if (!has_experiments_) {
    parts.back().parts.front().disabled_reason = "Only the installed Orrery can vary settings.";
    add_text(parts, parts.back().parts.front().disabled_reason, Shade::quiet);
  }
  return parts;
}

std::string Batch::lead_text() const {
  const std::size_t done = results_.size() + errors_.size();
  if (done == 0) return "No seed has ended yet";
  std::map<Verdict, std::size_t> seeds;
  HarmNames harms;
  for (const auto& [seed, result] : results_) {
    ++seeds[verdict_of(result)];
    harms.add(result);
  }
  const std::size_t passed = seeds[Verdict::held] + seeds[Verdict::unchecked];
  std::string words =
      seeds[Verdict::unchecked] == done
          ? fmt::format("Nothing was checked at {} seeds", done)
          : fmt::format("{} at {} of {} seeds", seeds[Verdict::unchecked] > 0 ? "Passed" : "Held", passed, done);
  if (state() != State::complete) return words + " so far";
  if (seeds[Verdict::undecided] > 0) words += fmt::format(", undecided at {}", seeds[Verdict::undecided]);
  return passed > 0 ? words + harms.accepted_clause() : words;
}

std::string Batch::status() const {
  return is_running()
             ? fmt::format("Running seed {} of {}…",
                           std::min<std::uint64_t>(results_.size() + errors_.size() + 1, kBatchSeeds), kBatchSeeds)
             : "Click a seed to open its run.";
}

Part Batch::seed_cell(std::uint64_t seed) {
  const std::string name = fmt::format("Seed {}", seed);
  Part cell{.type = Part::Type::cell, .id = fmt::format("seed/{}", seed), .tip = name};
  if (const auto result = results_.find(seed); result != results_.end()) {
    const Verdict verdict = verdict_of(result->second);
    const Badge& badge = badges_.at(seed);
    // Of a run that passes, by its light. A tick is only for a green run.
    constexpr std::array<std::pair<const char*, Shade>, 3> kMarks{
        {{"✓", Shade::good}, {"~", Shade::warning}, {"!", Shade::bad}}};
    std::tie(cell.text, cell.shade) = kMarks.at(static_cast<std::size_t>(badge.light));
    if (verdict == Verdict::undecided) cell.text = "?";
    if (verdict == Verdict::failed) std::tie(cell.text, cell.shade) = std::pair("×", Shade::severe);
    cell.tip += fmt::format(": {}. {}", verdict_text(verdict), badge.text);
  } else if (errors_.contains(seed)) {
    cell.text = "×";
    cell.shade = Shade::severe;
    cell.tip += ": " + errors_.at(seed);
  }
  cell.is_current = cell.id == shown_copy();
  cell.act = [this, id = cell.id, name, seed] {
    ShownRun reseeded = searched();
    reseeded.written.seed = seed;
    const auto source = changed_source(reseeded, {});
    source ? open_copy(id, {*source, name}) : requests().add(ShowError{source.error()});
  };
  return cell;
}

Parts Batch::body() {
  Parts parts = introduction();
  parts.push_back({.type = Part::Type::lead, .text = lead_text()});
  parts.push_back(group(Part::Type::map, {}, "Seeds", "seeds"));
  for (std::uint64_t first = 1; first <= kBatchSeeds; first += kSeedsInRow) {
    Part& row = parts.back().parts.emplace_back(group(Part::Type::row, {}, std::to_string(first)));
    for (std::uint64_t seed = first; seed < first + kSeedsInRow; ++seed) row.parts.push_back(seed_cell(seed));
  }
  add_text(parts, "✓ no harm; ~ slight harm; ! accepted harm; ? undecided; ×\u00a0failed.", Shade::quiet);
  parts.insert(parts.end(), summary_.begin(), summary_.end());
  return parts;
}

}  // namespace orrery::screens
