// What the runs of an experiment come to: of each measure the figures of every level, and by how much they differ from
// those of the first level at the same seeds.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "experiment/experiment.h"
#include "experiment/statistics.h"
#include "experiment/store.h"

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
  std::size_t never = 0;  // runs in which what was waited for did not come: their figures are infinite
  // This level's figure less that of the first, seed by seed; nothing of the first level, and where no seed has both.
  // All differences of a measure lie in their intervals together with 95% (Bonferroni).
  std::optional<Estimate> difference;
  std::uint64_t median_seed = 0;  // of the run whose figure is the median
  std::vector<Outlier> outliers;  // the furthest first

  bool differs() const { return difference && difference->interval && !difference->interval->contains(0); }
};

struct BrokenRun {
  std::size_t level = 0;
  KeptRun run;
};

struct Summary {
  std::vector<std::vector<LevelFigures>> figures;  // by measure, then by level
  std::size_t runs = 0;
  std::vector<std::size_t> held;  // by level: runs in which every expectation and invariant held
  std::vector<BrokenRun> failed;  // the others that came to their end, undecided ones among them; the first few
  std::vector<BrokenRun> broken;  // that did not; all of them
};
inline constexpr std::size_t kFailedRunsKept = 100;

Summary summarise(const Experiment& experiment, const Store& store);
// Of one measure, level by level; the figures of each are in the order of their seeds.
std::vector<LevelFigures> figures_of(const std::vector<std::vector<SeedFigure>>& levels);

// A published figure beside ours.
struct Compared {
  const Published* published = nullptr;
  std::optional<double> ours;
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
// All comparisons as a plain-text table.
std::string comparison_table(const Experiment& experiment, const Summary& summary);

// The sentence that answers what was asked, of one measure.
std::string answer_text(const Experiment& experiment, const Summary& summary, std::size_t measure);
// A mean of figures, with three digits: "171 ms", "3.27", "99.8%"; with `is_signed` a difference: "+79.1 ms".
std::string mean_text(MetricUnit unit, double mean, bool is_signed = false);
// "166 ms to 176 ms"; "-" where there is none.
std::string interval_text(MetricUnit unit, const std::optional<Interval>& interval, bool is_signed = false);

}  // namespace orrery::experiment
