#include "study/explain/race.h"

#include <algorithm>
#include <cmath>
#include <iterator>

#include "base/core/check.h"
#include "parts/kit/node_kind.h"
#include "run/findings/signals.h"
#include "study/explain/effect.h"

namespace orrery::explain {

bool counts_failures(const RunFinding& finding) {
  return finding.kind == Harm::failed_requests && finding.counts_requests();
}

double failed_requests(std::span<const RunFinding> findings) {
  double sum = 0;
  for (const RunFinding& finding : findings) sum += counts_failures(finding) ? finding.amount : 0;
  return sum;
}

Race::Race(std::span<const RunFinding> all, std::span<const RunFinding> wanted, Duration run_for, Instant judged_from)
    : step_(findings::profile_step(run_for)),
      judged_from_(judged_from.since_start()),
      sums_(static_cast<std::size_t>(run_for / step_) + 1) {
  ORRERY_CHECK(!wanted.empty() && std::ranges::all_of(wanted, counts_failures), "findings of failed requests");
  smallest_ = std::ranges::min_element(wanted, {}, &RunFinding::amount)->amount;
  for (const auto& [findings, sum] : {std::pair(all, &Sums::all), std::pair(wanted, &Sums::wanted)})
    for (const RunFinding& finding : findings) {
      if (!counts_failures(finding)) continue;
      for (const auto& [second, count] : finding.profile)
        for (auto step = static_cast<std::size_t>(Duration::seconds(second) / step_); step < sums_.size(); ++step)
          sums_[step].*sum += static_cast<double>(count);
    }
}

FailureLimit Race::limit(std::optional<double> best) const {
  constexpr double kGain = 1 - kReduced;
  const double useless = sums_.back().all - kGain * smallest_;
  FailureLimit limit{{Duration(), std::llround(std::ceil(useless))}};
  if (!best) return limit;
  const double behind = *best + kGain * sums_.back().wanted;
  for (std::size_t step = 0; step < sums_.size(); ++step)
    if (const Duration begin = step_ * static_cast<std::int64_t>(step); begin >= judged_from_) {
      const double unchanged = sums_[step].all - kGain * sums_[step].wanted;
      limit[begin] = std::llround(std::ceil(std::min(useless, std::max(behind, unchanged))));
    }
  return limit;
}

double Race::share_at(Duration time, double failures) const {
  const std::size_t step = std::min(static_cast<std::size_t>(time / step_), sums_.size() - 1);
  const double before = step > 0 ? sums_[step - 1].all : 0;
  const double part = time.seconds() / step_.seconds() - static_cast<double>(step);
  return failures / std::max(1.0, before + part * (sums_[step].all - before));
}

void RaceWatch::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    if (!ends_operation(record.kind) || record.kind == RecordKind::ok ||
        !system_.group_of(record.node)->kind->has_operations)
      continue;
    has_lost_ |= ++failures_ > std::prev(limit_.upper_bound(record.time.since_start()))->second;
  }
  if (has_lost_) stop_();
}

}  // namespace orrery::explain
