// The comparison of a run before a change with the run after it, for the window and the live page.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include <tl/expected.hpp>

#include "view/comparison/comparison_chart.h"
#include "view/comparison/figures_compared.h"

namespace orrery::view {

struct RunsCompared {
  std::vector<std::string> changes;  // see run_changes.h
  FiguresCompared figures;
  ComparisonChart chart;
  std::vector<std::string> notes;  // shown on request: the scenario's result, and where the runs diverge
  bool areSame = false;
  Instant partsAt;

  // At most three lines. The last one counts the changes that are left out.
  std::vector<std::string> mainChanges() const;
};

// `a` is the run file before the change, and `b` the one after it. The error is one line. `goesOn` is asked now and
// then; false cancels the work, and the result then means nothing.
tl::expected<RunsCompared, std::string> compareRuns(const std::string& a, const std::string& b,
                                                    const std::function<bool()>& goesOn);

}  // namespace orrery::view
