#include "view/opening_time.h"

#include <algorithm>
#include <vector>

#include "run/result.h"
#include "run/run_file/run_file.h"

namespace orrery::scene {

Instant opening_time(std::span<const RunFinding> findings, std::span<const FaultBar> faults, Instant end) {
  std::vector<std::pair<Instant, Instant>> periods;
  for (const RunFinding& one : findings)
    if (is_notable(one) && !one.episodes.empty() && (one.basis != RunFinding::Basis::start_up || one.is_ongoing))
      periods.emplace_back(one.episodes.front().begin, one.episodes.front().last);
  if (periods.empty())
    for (const FaultBar& fault : faults) periods.emplace_back(fault.from, fault.to);
  if (periods.empty()) return Instant::at(end.since_start() / 2);
  const auto [begin, last] = std::ranges::min(periods);
  // Rates on the stage cover the recent past, so they need some time to show a change.
  return std::min(end, begin + std::min((std::min(last, end) - begin) / 2, end.since_start() / 20));
}

Instant opening_time(const run_file::RunFile& file, const view::Marks& marks) {
  std::vector<RunFinding> findings = file.result().value_or(RunResult()).findings;
  // A violation or a lost write may be dated only by its event.
  for (RunFinding& one : findings) {
    if (!one.episodes.empty() || one.record == RecordId{}) continue;
    if (const auto event = file.event(one.record)) one.episodes.push_back({event->record.time, event->record.time});
  }
  return opening_time(findings, fault_bars(file, marks, file.reached()), file.reached());
}

}  // namespace orrery::scene
