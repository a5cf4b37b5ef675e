// The figures of one scenario or variant over many seeds, for the terminal and the page.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "run/fault_names.h"
#include "run/result.h"

namespace orrery {

// One figure over the seeds that have a value for it.
struct SeedSpread {
  double lowest = 0, median = 0, highest = 0;
  std::size_t seeds = 0;
};

// Seeds differ in their phases if a fault starts at a random time. So a phase is known by its name, not by its
// position.
class SeedSummary {
 public:
  // All results must come from the same outline. A run that a program's error has ended is ignored.
  void add(const RunResult& result);

  std::size_t seeds() const { return seeds_; }
  // Of the figure at this position in the outline's sentence. Nothing if no seed has a value.
  std::optional<SeedSpread> told(std::size_t figure) const;
  // A result whose figures are the medians, with every phase that any seed has. A phase that some seeds lack has the
  // number of its seeds in its label. One whose times vary has no length. It needs at least one seed.
  RunResult medians(const FaultNames& faults) const;

 private:
  struct Figure {
    MetricFinding what;
    std::vector<double> values = {}, left_out = {};

    void add(const MetricFinding& metric);
    MetricFinding median() const;
  };
  // By position. The outline and the scenario fix the list, so it is the same at every seed.
  using Figures = std::vector<Figure>;
  struct PhaseFigures {
    std::vector<double> begins;  // in nanoseconds
    Instant begin, end;          // at the first seed
    bool has_fixed_times = true;
    Figures figures = {};
  };

  static void add(Figures& figures, const std::vector<MetricFinding>& metrics);
  static std::vector<MetricFinding> median_figures(const Figures& figures);

  std::size_t seeds_ = 0;
  RunResult first_;
  Figures told_;
  std::map<std::tuple<std::string, std::string, std::string>, Figure> metrics_;  // by name, statistic and group
  // By name and occurrence. A name recurs if a short fault lies within a long one.
  std::map<std::pair<std::string, std::size_t>, PhaseFigures> phases_;
};

}  // namespace orrery
