#include "apps/cli/run/seed_runs.h"

#include <algorithm>
#include <cstdio>
#include <optional>
#include <set>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "base/input/input_report.h"
#include "base/output/interrupt.h"
#include "run/badge.h"
#include "run/comparisons.h"
#include "run/fingerprint.h"
#include "run/harm_tally.h"
#include "run/launch.h"
#include "run/programs.h"
#include "run/report_end.h"
#include "run/seed_summary.h"

namespace orrery::cli {

namespace {

constexpr std::size_t kSeedsShown = 12;
constexpr std::size_t kReplaysShown = 5;

std::string seeds_text(const std::vector<std::uint64_t>& seeds) {
  const std::size_t shown = std::min(seeds.size(), kSeedsShown);
  std::string text = fmt::format("seed{} {}", seeds.size() == 1 ? "" : "s",
                                 fmt::join(seeds.begin(), seeds.begin() + static_cast<std::ptrdiff_t>(shown), ", "));
  return shown == seeds.size() ? text : fmt::format("{} and {} more", text, seeds.size() - shown);
}

std::string of_runs_text(std::uint64_t runs) {
  return runs == 1 ? "(of 1 run)" : fmt::format("(of all {} runs)", runs);
}

// What the runs of one variant have come to.
class Tally {
 public:
  explicit Tally(const Scenario& scenario) : scenario_(scenario) {}

  void add(std::uint64_t seed, const RunResult& result) {
    ++runs_;
    fingerprints_ += result.fingerprint + "\n";
    std::size_t position = 0;
    for (const Check& check : checks_of(result)) {
      if (check.subject == Check::Subject::expectation)
        add(position++, check.name, seed, check.verdict, check.figure);
      else if (!passes(check.verdict) && !check.is_detail && check.name != kProgramInvariant)
        add(kUnwritten, check.name, seed, check.verdict, check.figure);
      else if (check.subject == Check::Subject::fault)
        idle_faults_[check.name + ": " + check.figure].push_back(seed);
    }
    const Verdict verdict = verdict_of(result);
    if (const std::optional<ProgramFailure>& failure = result.program_failure)
      add(kUnwritten, "the program makes no error", seed,
          failure->is_undecided() ? Verdict::undecided : Verdict::failed, failure->summary);
    if (!passes(verdict)) looked_at_.push_back(seed);
    verdict_ = combined(verdict_, verdict);
    for (const std::string& text : result.unmodelled) unmodelled_[text].push_back(seed);
    if (std::ranges::any_of(result.story, &StoryLine::is_warning)) warned_.push_back(seed);
    code_ = worse(code_, exit_code(verdict));
  }
  // What holds between the variants, at one seed.
  void add(std::uint64_t seed, const std::vector<ExpectationFinding>& comparisons) {
    for (std::size_t i = 0; i < comparisons.size(); ++i) {
      const Finding& found = comparisons[i].finding;
      add(i, comparisons[i].claim, seed, found.verdict, found.figure);
      if (found.verdict != Verdict::held && (looked_at_.empty() || looked_at_.back() != seed))
        looked_at_.push_back(seed);
      verdict_ = combined(verdict_, found.verdict);
      code_ = worse(code_, exit_code(found.verdict));
    }
  }
  void add(std::uint64_t seed, const RunError& error) {
    ++runs_;
    const bool is_bug = error.kind == RunError::Kind::died;
    add(kUnwritten, !is_bug ? "the run completes" : "the run does not crash", seed, Verdict::failed,
        error.text.substr(0, error.text.find('\n')));
    looked_at_.push_back(seed);
    verdict_ = Verdict::failed;
    code_ = worse(code_, is_bug ? ExitCode::bug : ExitCode::bad_input);
  }

  ExitCode code() const { return code_; }
  Verdict verdict() const { return verdict_; }
  bool has_idle_fault() const { return !idle_faults_.empty(); }
  bool is_empty() const { return rows_.empty(); }
  std::uint64_t runs() const { return runs_; }
  std::string fingerprint() const { return fingerprint_of(fingerprints_); }
  const std::vector<std::uint64_t>& looked_at() const { return looked_at_; }
  // A row for each expectation, with the seeds that it did not hold at.
  struct RowText {
    bool held_everywhere;
    std::string text;
  };
  std::vector<RowText> row_texts(const Paint& paint, const std::string& variant = {}) const;
  std::string rows_text(const Paint& paint) const;
  // How to see the seeds again that did not hold.
  std::string replays_text(const SeedRuns& all) const;
  std::string text(const SeedRuns& all, const Paint& paint) const;

 private:
  // The order of a check that is no expectation. It has a row only if it did not hold at some seed.
  static constexpr std::size_t kUnwritten = 1'000'000;

  struct Row {
    std::size_t order = 0;
    std::string claim;
    std::vector<std::uint64_t> failed, undecided;
    std::string first_figure;  // of the first seed that failed
    std::uint64_t judged = 0;
    std::string first_doubt = {};
  };
  void add(std::size_t order, const std::string& claim, std::uint64_t seed, Verdict verdict,
           const std::string& figure) {
    auto row = std::find_if(rows_.begin(), rows_.end(),
                            [&](const Row& known) { return known.order == order && known.claim == claim; });
    if (row == rows_.end()) {
      const auto place =
          std::find_if(rows_.begin(), rows_.end(), [&](const Row& known) { return known.order > order; });
      row = rows_.insert(place, Row{order, claim, {}, {}, {}, 0});
    }
    ++row->judged;
    if (verdict == Verdict::undecided && row->undecided.empty()) row->first_doubt = figure;
    if (verdict == Verdict::undecided) row->undecided.push_back(seed);
    if (verdict != Verdict::failed) return;
    if (row->failed.empty()) row->first_figure = figure;
    row->failed.push_back(seed);
  }

  const Scenario& scenario_;
  std::vector<Row> rows_;
  std::vector<std::uint64_t> looked_at_;  // seeds that did not hold
  std::string fingerprints_;
  std::vector<std::uint64_t> warned_;
  std::map<std::string, std::vector<std::uint64_t>> unmodelled_, idle_faults_;
  std::uint64_t runs_ = 0;
  ExitCode code_ = ExitCode::held;
  Verdict verdict_ = Verdict::unchecked;
};

std::vector<Tally::RowText> Tally::row_texts(const Paint& paint, const std::string& variant) const {
  std::vector<RowText> texts;
  for (const Row& row : rows_) {
    const std::uint64_t held = row.order < kUnwritten ? row.judged - row.failed.size() - row.undecided.size()
                                                      : runs_ - row.failed.size() - row.undecided.size();
    const Verdict verdict = !row.failed.empty()      ? Verdict::failed
                            : !row.undecided.empty() ? Verdict::undecided
                                                     : Verdict::held;
    const std::string count = fmt::format("held {} of {}", held, row.order < kUnwritten ? row.judged : runs_);
    std::string text = fmt::format("  {}  {}{}\n", paint.verdict(verdict, padded(count, 18)),
                                   FaultNames({&scenario_, 1}).claim(row.claim), variant.empty() ? "" : ", " + variant);
    const auto list = [&](std::string_view word, const std::vector<std::uint64_t>& seeds) {
      if (!seeds.empty()) text += wrapped(fmt::format("{}: {}", word, seeds_text(seeds)), page().width, "    ");
    };
    list("failed", row.failed);
    if (!row.first_figure.empty())
      text += wrapped(fmt::format("at seed {}: {}", row.failed.front(), row.first_figure), page().width, "    ");
    list("undecided", row.undecided);
    if (row.failed.empty() && !row.first_doubt.empty())
      text += wrapped(fmt::format("at seed {}: {}", row.undecided.front(), row.first_doubt), page().width, "    ");
    texts.push_back({verdict == Verdict::held, std::move(text)});
  }
  const auto warn = [&](std::string_view what, const std::vector<std::uint64_t>& seeds) {
    const auto text = fmt::format("warning: {}{}: {}", what, variant.empty() ? "" : ", " + variant, seeds_text(seeds));
    if (!seeds.empty()) texts.push_back({false, wrapped(text, page().width, "  ")});
  };
  warn(kIdleCommand, warned_);
  for (const auto& [text, seeds] : idle_faults_) warn(text, seeds);
  for (const auto& [text, seeds] : unmodelled_) warn(text, seeds);
  return texts;
}

std::string Tally::rows_text(const Paint& paint) const {
  std::string text;
  for (const RowText& row : row_texts(paint)) text += row.text;
  return text;
}

std::string Tally::replays_text(const SeedRuns& all) const {
  std::string text;
  for (std::size_t i = 0; i < std::min(looked_at_.size(), kReplaysShown); ++i)
    text += fmt::format("  reproduce: {}\n", all.replay(scenario_, looked_at_[i]));
  return text;
}

std::string Tally::text(const SeedRuns& all, const Paint& paint) const {
  return rows_text(paint) + replays_text(all) +
         fmt::format("\n{}  {}  {}\n", padded("Fingerprint", 11), fingerprint(), of_runs_text(runs_));
}

// "Median of 21 seeds", or of fewer if some have no result or lack a figure of the sentence.
std::string medians_label(const std::vector<SeedSummary>& summaries, std::size_t figures, std::uint64_t seeds) {
  if (seeds == 1) return "One seed";
  std::size_t least = seeds, most = 0;
  for (const SeedSummary& summary : summaries)
    for (std::size_t i = 0; i < figures; ++i)
      if (const std::optional<SeedSpread> spread = summary.told(i)) {
        least = std::min(least, spread->seeds);
        most = std::max(most, spread->seeds);
      }
  if (least == seeds) return fmt::format("Median of {} seeds", seeds);
  return fmt::format("Median of the seeds that have a value ({}{} of {})", least < most ? "at least " : "", least,
                     seeds);
}

std::string medians_text(const Outline& outline, const std::vector<SeedSummary>& summaries, std::uint64_t seeds,
                         bool has_held) {
  if (std::ranges::count(summaries, 0u, &SeedSummary::seeds) > 0) return {};
  std::vector<RunResult> results;
  results.reserve(summaries.size());
  for (const SeedSummary& one : summaries) results.push_back(one.medians(outline.faults));
  std::string text;
  if (const std::string sentence = sentence_text(outline.sentence, results, has_held, outline.faults);
      !sentence.empty())
    text =
        wrapped(medians_label(summaries, outline.sentence.figures.size(), seeds) + ": " + sentence, page().width, "") +
        "\n";
  constexpr std::size_t kFigureLines = 8;
  if (const std::string topics = topics_text(results, kFigureLines, page()); !topics.empty()) text += topics + "\n";
  return text;
}

// What came of all seeds, on one screen. After an interruption, the last variants may lack the last seed.
std::string short_text(const SeedRuns& runs, const std::vector<Tally>& tallies, const Tally& between,
                       const std::vector<SeedSummary>& summaries, const std::string& caveat,
                       const HarmTally& harms, const HarmNames& names, const Paint& paint) {
  const std::uint64_t seeds = tallies.front().runs(), finished = tallies.back().runs();
  const bool is_partial = finished < runs.seeds.count();
  std::uint64_t run_count = 0;
  std::vector<Tally::RowText> rows;
  std::string replays, fingerprints;
  std::set<std::uint64_t> looked_at(between.looked_at().begin(), between.looked_at().end());
  for (std::size_t i = 0; i < tallies.size(); ++i) {
    const std::string& variant = runs.scenarios[i].variant;
    run_count += tallies[i].runs();
    for (Tally::RowText& row : tallies[i].row_texts(paint, variant)) rows.push_back(std::move(row));
    looked_at.insert(tallies[i].looked_at().begin(), tallies[i].looked_at().end());
    if (replays.empty()) replays = tallies[i].replays_text(runs);
    fingerprints += variant.empty() ? tallies[i].fingerprint()
                                    : fmt::format("{}{} {}", fingerprints.empty() ? "" : ", ", variant,
                                                  tallies[i].fingerprint().substr(0, 16));
  }
  for (Tally::RowText& row : between.row_texts(paint)) rows.push_back(std::move(row));
  if (replays.empty()) replays = between.replays_text(runs);
  std::stable_partition(rows.begin(), rows.end(), [](const Tally::RowText& row) { return !row.held_everywhere; });
  const auto lines = [](std::string_view text) {
    return static_cast<std::size_t>(std::count(text.begin(), text.end(), '\n'));
  };

  const std::string head =
      runs.quiet ? "" : medians_text(runs.outline, summaries, seeds, looked_at.empty() && !is_partial);
  Verdict verdict = combined(between.verdict(), is_partial ? Verdict::undecided : Verdict::unchecked);
  for (const Tally& tally : tallies) verdict = combined(verdict, tally.verdict());
  std::string tail = replays;
  if (!runs.quiet) tail += "\n";
  tail += accept_text(names, paint, page());
  // A seed whose last variants did not run counts only if it has failed.
  const std::uint64_t judged = finished + (finished < seeds && looked_at.contains(runs.seeds[finished]) ? 1 : 0);
  const char* const idle = std::ranges::any_of(tallies, &Tally::has_idle_fault) ? "; a fault was not tested" : "";
  const std::string counted =
      verdict == Verdict::unchecked
          ? fmt::format("nothing was checked at {}", counted_noun(judged, "seed"))
          : fmt::format("{}held at {} of {}", is_partial ? "partial: " : "", judged - looked_at.size(),
                        counted_noun(judged, "seed"));
  const char* const but = verdict == Verdict::unchecked ? ": " : ", but ";
  const std::string held =
      hanging(counted + names.accepted_clause() + (caveat.empty() ? "" : but + caveat) + idle, 13, page());
  // As in a single run, harm is never green.
  tail += fmt::format("{}  {}\n", padded("Verdict", 11),
                      !harms.is_empty() && verdict == Verdict::held ? held : paint.verdict(verdict, held));
  if (!runs.quiet)
    tail += fmt::format("{}  {}\n", padded("Fingerprint", 11),
                        hanging(fingerprints + "  " + of_runs_text(run_count), 13, {page().width, true}));
  std::string text = head;
  for (std::size_t i = 0; i < rows.size(); ++i) {
    if (runs.quiet && rows[i].held_everywhere) break;
    const bool is_last = i + 1 == rows.size();
    if (lines(text) + lines(rows[i].text) + (is_last ? 0 : 1) + lines(tail) > kEndLines) {
      text += fmt::format("  {} more{}; --metrics lists them\n", rows.size() - i,
                          rows[i].held_everywhere ? " held at every seed" : "");
      break;
    }
    text += rows[i].text;
  }
  return text + tail;
}

using Json = nlohmann::ordered_json;

Json head_of(const Scenario& scenario, std::uint64_t seed) {
  Json head{{"scenario", scenario.name}};
  if (!scenario.variant.empty()) head["variant"] = scenario.variant;
  head["seed"] = seed;
  return head;
}

}  // namespace

void print_error(const Scenario& scenario, std::uint64_t seed, const RunError& error) {
  Json line = head_of(scenario, seed);
  line["error"] = error.text;
  print_line(line);
}

void tell_interruption(std::uint64_t done, std::uint64_t total, bool is_json) {
  const std::string text = fmt::format("Interrupted after {} of {}{}.\n", done, counted_noun(total, "run"),
                                       done == 0 ? "" : ", so these results are partial");
  is_json ? complain_text(text) : print(text);
}

void print_comparisons(const Scenario& scenario, std::uint64_t seed,
                       const std::vector<ExpectationFinding>& comparisons) {
  if (comparisons.empty()) return;
  Json line{{"scenario", scenario.name}, {"seed", seed}};
  for (const ExpectationFinding& found : comparisons) line["comparisons"].push_back(to_json(found));
  print_line(line);
}

ExitCode run_seeds(const SeedRuns& runs, const Paint& paint) {
  const std::size_t variants = runs.scenarios.size();
  const std::size_t count = runs.seeds.count() * variants;
  std::vector<Tally> tallies;
  for (const Scenario& scenario : runs.scenarios) tallies.emplace_back(scenario);
  Scenario every_variant = runs.scenarios.front();
  every_variant.variant.clear();
  Tally between(every_variant);
  std::vector<RunResult> of_seed;  // the variants of the seed at hand that ran to their end
  std::vector<SeedSummary> summaries(variants);
  HarmTally harms;
  HarmNames names;
  std::size_t done = 0;
  LowestSuccess success;
  bool has_no_expectation = true;
  std::string program_failure, program_warnings;  // of the first seed that has any

  launch_all(
      count, runs.jobs == 0 ? available_processors() : runs.jobs,
      [&](std::size_t number) {
        return [&, number]() -> tl::expected<RunResult, std::string> {
          RunRequest request = runs.request;
          request.seed = runs.seeds[number / variants];
          request.outline = &runs.outline;
          request.replays_programs = number < variants;
          if (!runs.json) request.detail = RunDetail::outline;
          auto result = run_scenario(runs.scenarios[number % variants], request);
          if (result) std::erase_if(result->story, [](const StoryLine& line) { return !line.is_warning; });
          return result;
        };
      },
      [&](std::size_t number, const tl::expected<RunResult, RunError>& result) {
        Tally& tally = tallies[number % variants];
        const std::uint64_t seed = runs.seeds[number / variants];
        ++done;
        if (number % variants == 0) of_seed.clear();
        if (runs.observer != nullptr) runs.observer->on_run(number % variants, seed, result);
        if (result) {
          tally.add(seed, *result);
          success.add(*result);
          names.add(*result);
          has_no_expectation = has_no_expectation && expects_nothing(*result);
          summaries[number % variants].add(*result);
          harms.add(variants > 1 ? result->variant : "", *result);
          if (program_failure.empty() && result->program_failure)
            program_failure = fmt::format("{}\nTo see it again: {}\n\n", program_failure_text(*result),
                                          runs.replay(runs.scenarios[number % variants], seed));
          if (program_warnings.empty()) program_warnings = program_warnings_text(*result);
          if (runs.json) print_line(judged_json(runs.scenarios[number % variants], *result));
          of_seed.push_back(*result);
        } else {
          tally.add(seed, result.error());
          if (runs.json) print_error(runs.scenarios[number % variants], seed, result.error());
        }
        if (variants > 1 && of_seed.size() == variants) {
          const std::vector<ExpectationFinding> comparisons = find_comparisons(runs.scenarios, of_seed);
          between.add(seed, comparisons);
          if (runs.observer != nullptr) runs.observer->on_comparisons(seed, comparisons);
          if (runs.json) print_comparisons(every_variant, seed, comparisons);
        }
        return true;
      },
      Telling::in_order, output::is_interrupted, Processes::shared);

  std::fflush(stdout);
  complain_text(program_warnings + program_failure);
  ExitCode code = between.code();
  for (const Tally& tally : tallies) code = worse(code, tally.code());
  if (done < count) tell_interruption(done, count, runs.json);
  if (runs.json || done == 0) return code;
  if (!harms.is_empty())
    print(harms.text(paint, {page().width, page().breaks || !runs.quiet}) + (runs.quiet ? "" : "\n"));
  const auto caveat = has_no_expectation && code == ExitCode::held ? "no expectations set" + success.clause() : "";
  if (!runs.metrics) {
    print(short_text(runs, tallies, between, summaries, caveat, harms, names, paint));
    return code;
  }
  for (std::size_t i = 0; i < variants; ++i) {
    if (!runs.scenarios[i].variant.empty())
      print(fmt::format("\n{}\n", paint.bold("Variant " + runs.scenarios[i].variant)));
    print(tallies[i].text(runs, paint));
  }
  if (!between.is_empty())
    print(fmt::format("\n{}\n{}", paint.bold("Between the variants"),
                      between.rows_text(paint) + between.replays_text(runs)));
  print(accept_text(names, paint, page()));
  if (!caveat.empty()) print(fmt::format("{}  {}\n", padded("Verdict", 11), hanging(caveat, 13, page())));
  return code;
}

}  // namespace orrery::cli
