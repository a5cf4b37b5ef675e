#include "run/breaker_log.h"

namespace orrery {

void BreakerLog::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records)
    for (const auto& [ended, begun] : history_.follow(record)) list(ended, begun);
}

void BreakerLog::list(const BreakerPeriod& ended, const BreakerPeriod& begun) {
  const BreakerHistory::Key breaker{begun.node, begun.callee};
  if (begun.is_tripped() && !ended.is_tripped()) {
    latest_[breaker] = findings_.size();
    findings_.push_back({info_.nodes[index(begun.node)].name, begun.target(info_.nodes), begun.from(), begun.why, {}});
  } else if (begun.is_tripped()) {
    findings_[latest_.at(breaker)].probings = begun.probings;
  } else if (ended.is_tripped() && begun.cause != BreakerPeriod::Cause::crash) {
    findings_[latest_.at(breaker)].closed = ended.to;
  }
}

}  // namespace orrery
