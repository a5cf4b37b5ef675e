#include "apps/cli/batch/batch_merge.h"

#include <set>

#include <fmt/format.h>

#include "study/experiment/batch.h"

namespace orrery::cli {

namespace {

std::string merged_text(const std::string& folder, const experiment::Merged& merged) {
  std::string text = fmt::format("took {} run{} from {}", merged.taken, merged.taken == 1 ? "" : "s", folder);
  for (const auto& [count, what] : {std::pair{merged.known, "already stored"},
                                    {merged.other_seeds, "stored but not among these seeds"},
                                    {merged.incomplete, "without one of these measures"},
                                    {merged.aborted, "aborted"},
                                    {merged.unusable, "not usable"}})
    if (count > 0) text += fmt::format("; {} {}", count, what);
  if (merged.unusable > 0) text += fmt::format(": {}", fmt::join(merged.reasons, "; "));
  return text;
}

// The first few of the items that are counted from 0.
template <class Text>
std::string abridged_list(const std::set<std::size_t>& items, const Text& text_of) {
  constexpr std::size_t kListed = 8;
  std::string text;
  std::size_t listed = 0;
  for (auto item = items.begin(); item != items.end() && listed < kListed; ++item)
    text += (listed++ == 0 ? "" : ", ") + text_of(*item);
  return listed == items.size() ? text : fmt::format("{} and {} more", text, items.size() - listed);
}

// By part if all parts agree on their number, otherwise by level and seed.
std::string missing_text(const experiment::Experiment& experiment, const std::vector<experiment::PendingRun>& missing,
                         const std::set<std::size_t>& part_counts) {
  std::set<std::size_t> items;
  if (const std::size_t parts = *part_counts.begin(); part_counts.size() == 1 && parts > 1) {
    for (const experiment::PendingRun& run : missing) items.insert(experiment::part_of(experiment, run, parts));
    return (items.size() == 1 ? "part " : "parts ") +
           abridged_list(items, [&](std::size_t part) { return fmt::format("{}/{}", part + 1, parts); });
  }
  for (const experiment::PendingRun& run : missing) items.insert(run.level);
  const std::string levels = abridged_list(items, [&](std::size_t level) { return experiment.levels[level].label(); });
  const std::uint64_t first = missing.front().seed, last = missing.back().seed;
  return fmt::format("{}{}",
                     first == last ? fmt::format("seed {}", first) : fmt::format("seeds within {}..{}", first, last),
                     experiment.levels.size() == 1 ? "" : " at " + levels);
}

}  // namespace

void merge_parts(const BatchOptions& options, const experiment::Experiment& experiment, experiment::Store& store) {
  if (options.merge.empty()) return;
  std::set<std::size_t> part_counts;
  for (const std::string& folder : options.merge) {
    const experiment::Merged merged = store.merge(folder, experiment);
    complain(merged_text(folder, merged), "batch");
    part_counts.insert(merged.parts);
  }
  const std::vector<experiment::PendingRun> missing = experiment::missing_runs(experiment, store, experiment.seeds);
  const std::uint64_t runs = experiment.levels.size() * experiment.seeds.count();
  if (missing.empty()) return complain(fmt::format("no run is missing; {} in total", runs), "batch");
  complain(fmt::format("missing {} of {} runs ({}); running them {}", missing.size(), runs,
                       missing_text(experiment, missing, part_counts), options.launcher.empty() ? "here" : "on Slurm"),
           "batch");
}

}  // namespace orrery::cli
