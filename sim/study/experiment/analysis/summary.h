// The results of an experiment: for each measure the statistics of every level, and the comparisons between levels.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "study/experiment/analysis/batch_harms.h"
#include "study/experiment/analysis/comparison.h"
#include "study/experiment/analysis/drift.h"
#include "study/experiment/analysis/factorial/effects.h"
#include "study/experiment/analysis/invariant_runs.h"
#include "study/experiment/analysis/number_text.h"
#include "study/experiment/analysis/statistics.h"
#include "study/experiment/experiment.h"
#include "study/experiment/storage/store.h"
#include "study/experiment/tuning/tuning_result.h"

namespace orrery::experiment {

// A run whose figure is far from all others of its level.
struct Outlier {
  std::uint64_t seed = 0;
  double figure = 0;
};

struct LevelFigures {
  std::size_t runs = 0;  // that gave a figure; 0: the rest says nothing
  Estimate mean, median, p90, p99;
  double least = 0, most = 0;
  std::size_t never = 0;                 // runs in which what was waited for did not come: their figures are infinite
  std::size_t finite = 0;                // runs - never
  std::size_t missing = 0, aborted = 0;  // other runs: those that ended without a value, and those that did not end
  // Mean of the finite values, for display. Its interval is cut at 0, and for percentages at 100%.
  Estimate finite_mean = {};
  bool is_constant = false;  // there are several runs, and all have the same finite value
  // Each pair of levels appears at one of its two levels. A comparison with the baseline is the other level's first.
  // The intervals of all differences in a summary hold together with 95% (Bonferroni).
  std::vector<LevelComparison> comparisons = {};
  std::optional<Estimate> difference;              // from the baseline, over the seeds at which both are finite
  std::uint64_t median_seed = 0;                   // of the run whose figure is the median
  double left_out = 0;                             // mean share of failed requests that the measure omits
  std::vector<Outlier> outliers;                   // the furthest first
  double unanswered_low = 0, unanswered_high = 0;  // what unanswered requests could add to the mean
  double failures_low = 0, failures_high = 0;      // the same with the failed requests as too slow
  std::vector<std::uint64_t> finite_seeds = {}, other_seeds = {};  // that the mean covers, and that it leaves out
  std::vector<double> sorted = {};                                 // the figures of the runs

  std::size_t total() const { return runs + missing + aborted; }
};

// Up to this number, all pairs of levels are compared. Above it, a number of pairs that grows linearly.
inline constexpr std::size_t kMaxLevelsForAllPairs = 100;

// One window of a time series at one level.
struct WindowFigures {
  std::size_t finite = 0, never = 0, missing = 0;
  Estimate mean = {};  // this and the quantiles are of the finite values
  double p10 = 0, median = 0, p90 = 0;
};

struct BrokenRun {
  std::size_t level = 0;
  KeptRun run;
};

// The group that most runs of a level name for something.
struct NamedGroup {
  std::string group;  // empty: no run names one
  std::size_t runs = 0;
  double mean = 0;  // over those runs
};

struct Summary {
  std::vector<std::vector<LevelFigures>> figures;                    // by scalar measure, then by level
  std::vector<factorial::Effects> effects = {};                      // by scalar measure; empty unless is_factorial()
  std::vector<std::vector<std::vector<WindowFigures>>> series = {};  // by time series, level and window
  std::map<std::size_t, std::vector<Histogram>> histograms = {};     // by measure, then by level, over all seeds
  std::vector<NamedGroup> bottlenecks = {}, growing_queues = {};     // by level
  std::map<std::string, std::size_t> unmodelled = {};  // limits of presets, with the runs that depend on each
  std::size_t runs = 0;
  std::vector<std::size_t> held;  // by level: runs whose verdict is held
  VerdictCounts verdicts = {};
  std::vector<BrokenRun> failed;            // that ended as failed or undecided; the first few
  std::vector<BrokenRun> broken;            // that did not; all of them
  std::vector<Steadiness> steadiness = {};  // by level
  TuningResult tuning = {};
  BatchHarms harms = {};
  std::vector<InvariantTally> invariants = {};  // by level
  std::vector<LevelDamage> damage = {};         // by level
  bool is_partial = false;                      // the batch has not finished, so no level meets a target
};
inline constexpr std::size_t kFailedRunsKept = 100;

Summary summarise(const Experiment& experiment, const Store& store);
// The differences that share the error rate: for each measure, all pairs of levels and of each factor's values.
double comparison_count(const Experiment& experiment);
// Of one measure, level by level; the figures of each are in the order of their seeds.
std::vector<LevelFigures> figures_of(const std::vector<std::vector<SeedFigure>>& levels, std::size_t baseline = 0);
// The levels that have values, from the lowest to the highest: by their share of "never", then by their mean.
std::vector<std::size_t> ranked_levels(std::span<const LevelFigures> levels);
// The same with the best first. If the metric declares no good direction, the levels keep their own order.
std::vector<std::size_t> best_levels(const Measure& measure, std::span<const LevelFigures> levels);

// A published figure beside ours.
struct Compared {
  const Published* published = nullptr;
  std::optional<double> ours;
  double scale = 1;    // times either value gives the measure's base unit: the baseline's figure, if they are relative
  bool holds() const;  // within the tolerance
};
std::vector<Compared> compare(const Experiment& experiment, const Summary& summary);

// The cells of one row of a comparison table.
struct ComparedText {
  std::string level;
  std::string statistic;  // "median", or with several measures "median, time without a leader"
  std::string published, simulated, tolerance;
  std::string result;  // "met" or "missed"
};
ComparedText compared_text(const Experiment& experiment, const Compared& compared);
// One sentence that names the first missed value; empty if all are met.
std::string missed_values_text(const Experiment& experiment, const Summary& summary);
// All comparisons as a plain-text table.
std::string comparison_table(const Experiment& experiment, const Summary& summary);

// Each part has whole sentences. Only the headline is never empty.
struct MeasureConclusion {
  std::string headline = {}, details = {};
  std::string caveats = {};  // what the means leave out

  std::string brief() const;  // without the details
  std::string text() const;
};
MeasureConclusion measure_conclusion(const Experiment& experiment, const Summary& summary, std::size_t measure);
// The scalar measures in the order of their conclusions. The first on which the levels have an effect leads.
std::vector<std::size_t> concluded_measures(const Experiment& experiment, const Summary& summary);
// The conclusion for one measure, with every caveat: runs without a finite value, too few runs, constant values.
std::string answer_text(const Experiment& experiment, const Summary& summary, std::size_t measure);

// Tables for the terminal and the report, with a header row. A cell may have a second part after a line feed.
using TextTable = std::vector<std::vector<std::string>>;
// The first two are empty if no run has a value for the measure.
TextTable level_table(const Experiment& experiment, const Summary& summary, std::size_t measure, bool has_p99);
TextTable pair_table(const Experiment& experiment, const Summary& summary, std::size_t measure);
// The percentiles of the measure's histograms; empty if it has none.
TextTable percentile_table(const Experiment& experiment, const Summary& summary, std::size_t measure);
// "20 of 20 runs held", with the other verdicts and the accepted harms. It has no full stop.
std::string verdicts_text(const Experiment& experiment, const Summary& summary);
// The number of aborted runs and their most frequent reasons, in sentences; empty if there are none.
std::string aborted_text(const Experiment& experiment, const Summary& summary);
// The second part of a mean's cell, if the mean leaves out many failed requests.
std::string failed_note(const LevelFigures& level);
// "significant", "not detected", "too few runs", "identical" or "constant".
std::string_view result_text(LevelComparison::Result result);
// Tables for people show this in place of "significant" or "constant". The data files keep the result of the test.
inline constexpr std::string_view kNegligibleText = "negligible";

}  // namespace orrery::experiment
