// The figures of two runs: which of them matter, and whether each became better or worse.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "run/outcome_change.h"
#include "run/result.h"
#include "scenario/scenario.h"

namespace orrery::view {

// Neutral if the change is slight, if neither direction is good, or if the two figures are not comparable.
std::string_view trendWord(Trend trend);  // empty if neutral

struct FigureChange {
  std::string name;           // as charts know it: "success_rate of client"
  std::string label;          // "Success rate of client"
  std::string before, after;  // with their units; "-" if nothing was measured
  Trend trend = Trend::neutral;
};

struct FiguresCompared {
  std::string conclusion;  // "Better: failed requests fell from 716 to 0."
  Trend trend = Trend::neutral;
  std::vector<FigureChange> leading;   // three to five; the cost that decides the conclusion is the first
  std::vector<FigureChange> all;       // the checks that failed in either run, and then each metric that differs
  std::optional<Expectation> charted;  // the metric that best shows the difference over time
};

struct FinishedRun {
  const Scenario& scenario;
  const RunResult& result;
};
FiguresCompared compareFigures(const FinishedRun& before, const FinishedRun& after);

}  // namespace orrery::view
