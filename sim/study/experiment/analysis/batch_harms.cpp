#include "study/experiment/analysis/batch_harms.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/input/input_report.h"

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
    const std::vector<Diagnosis> diagnoses = store.diagnoses(level, experiment.seeds);
    add_stored_harms(names_, experiment.levels[level], diagnoses);
    LevelDamage damage = unaccepted_damage(diagnoses);
    damage_.runs += damage.runs;
    damage_.names.merge(damage.names);
    for (const Diagnosis& one : diagnoses) {
      if (!is_harm_kind(one.kind)) continue;
      tally_.add(part, one.seed, {one.kind, one.subject, one.value});
      if (one.kind != Diagnosis::kViolations) continue;
      violating.insert(one.seed);
      violated_.insert(one.subject);
    }
    violating_runs_ += violating.size();
  }
}

std::string BatchHarms::damage_text() const {
  std::vector<std::string> sentences;
  if (!violated_.empty())
    sentences.push_back(fmt::format("{} violated in {} of {}: {}.",
                                    violated_.size() == 1 ? "An invariant was" : "Invariants were", violating_runs_,
                                    counted_noun(runs_, "run"), fmt::join(violated_, ", ")));
  if (damage_.runs > violating_runs_)
    sentences.push_back(fmt::format("There is unaccepted damage in {} of {}: {}.", damage_.runs,
                                    counted_noun(runs_, "run"), damage_.text()));
  return fmt::to_string(fmt::join(sentences, " "));
}

}  // namespace orrery::experiment
