#include "apps/cli/batch/batch_interruption.h"

#include <algorithm>

#include <fmt/format.h>

#include "apps/cli/batch/batch_text.h"
#include "apps/cli/gate/batch_gate.h"
#include "base/input/input_report.h"

namespace orrery::cli {

namespace {

struct FinishedRuns {
  std::size_t count = 0;
  std::vector<experiment::SeedRange> complete_seeds = {};  // at every level
};

FinishedRuns finished_so_far(const experiment::Experiment& experiment, const experiment::Store& store) {
  FinishedRuns finished;
  std::vector<bool> is_complete(experiment.seeds.count(), true);
  for (std::size_t level = 0; level < experiment.levels.size(); ++level) {
    const std::vector<bool> own = store.finished(level, experiment.seeds);
    finished.count += static_cast<std::size_t>(std::count(own.begin(), own.end(), true));
    for (std::size_t i = 0; i < own.size(); ++i) is_complete[i] = is_complete[i] && own[i];
  }
  for (std::size_t i = 0; i < is_complete.size(); ++i) {
    if (!is_complete[i]) continue;
    const std::uint64_t seed = experiment.seeds[i];
    if (finished.complete_seeds.empty() || finished.complete_seeds.back().last + 1 != seed)
      finished.complete_seeds.push_back({seed, seed});
    finished.complete_seeds.back().last = seed;
  }
  return finished;
}

// With --json, standard output holds only the runs, which have been printed already.
void report_partial(const BatchOptions& options, const std::string& opening, const std::string& results,
                    const experiment::BatchHarms& harms) {
  if (!options.json)
    print(wrapped(opening, page().width, "") + results + "The batch is undecided, because it did not finish\n");
  write_partial_junit(options, harms);
}

}  // namespace

void report_interrupted_batch(const BatchOptions& options, const experiment::Experiment& experiment,
                              const experiment::Store& store) {
  const Paint paint(wants_color(options.color));
  const FinishedRuns finished = finished_so_far(experiment, store);
  experiment::BatchHarms harms;
  harms.add(experiment, store);
  std::string opening = fmt::format("Interrupted after {} of {}{}", finished.count,
                                    counted_noun(experiment.levels.size() * experiment.seeds.count(), "run"),
                                    experiment.is_tuned() ? " that compare the finalists" : "");
  if (finished.count > 0) opening += ", so these results are partial";
  if (finished.complete_seeds.empty()) {
    if (finished.count > 0) opening += ". No seed has run at every level";
    return report_partial(options, opening + ".", batch_harms_text(harms, paint), harms);
  }
  experiment::Experiment part = experiment;
  part.seeds = experiment::Seeds(finished.complete_seeds);
  if (part.levels.size() * part.seeds.count() < finished.count)
    opening +=
        fmt::format(". The figures cover the {} that every level has run", counted_noun(part.seeds.count(), "seed"));
  experiment::Summary summary = experiment::summarise(part, store);
  summary.harms = harms;
  summary.is_partial = true;
  report_partial(options, opening + ".", batch_text(part, summary, {}, options.quiet, paint), harms);
}

void report_interrupted_search(const BatchOptions& options, const experiment::Experiment& round,
                               const experiment::Summary& summary) {
  report_partial(options,
                 fmt::format("Interrupted after {} levels, so these results are partial.", round.levels.size()),
                 batch_text(round, summary, {}, options.quiet, Paint(wants_color(options.color))), summary.harms);
}

void report_interrupted_tuning(const BatchOptions& options, const experiment::Standings& standings) {
  const std::string leaders = standings.leaders_text();
  report_partial(options,
                 fmt::format("Interrupted after {} of the search{}.", counted_noun(standings.runs(), "run"),
                             leaders.empty() ? "" : ", so these results are partial"),
                 batch_harms_text(standings.harms(), Paint(wants_color(options.color))) +
                     (leaders.empty() ? "" : wrapped(leaders, page().width, "")),
                 standings.harms());
}

}  // namespace orrery::cli
