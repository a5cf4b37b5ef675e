#include "experiment/analysis/batch_harms.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "input/input_report.h"

namespace orrery::experiment {

static_assert(Diagnosis::kViolations == HarmCount::kViolations);

void BatchHarms::add(const Experiment& experiment, const Store& store) {
  const bool has_levels = experiment.levels.size() > 1 || experiment.is_tuned();
  for (std::size_t level = 0; level < experiment.levels.size(); ++level) {
    const std::string part = has_levels ? "level " + experiment.levels[level].label() : "";
    const auto ended = static_cast<std::size_t>(std::ranges::count_if(
        store.runs(level, experiment.seeds), [](const KeptRun& run) { return has_ended(run.outcome); }));
    runs_ += ended;
    tally_.add_runs(part, ended);
    std::set<std::uint64_t> violating;
    for (const Diagnosis& one : store.diagnoses(level, experiment.seeds)) {
      if (!is_harm_kind(one.kind)) continue;
      tally_.add(part, one.seed, {one.kind, one.subject, one.value});
      if (one.kind != Diagnosis::kViolations) continue;
      violating.insert(one.seed);
      violated_.insert(one.subject);
    }
    violating_runs_ += violating.size();
  }
}

std::string BatchHarms::violations_text() const {
  if (violated_.empty()) return {};
  return fmt::format("{} violated in {} of {}: {}.", violated_.size() == 1 ? "An invariant was" : "Invariants were",
                     violating_runs_, counted_noun(runs_, "run"), fmt::join(violated_, ", "));
}

}  // namespace orrery::experiment
