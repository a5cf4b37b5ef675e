#include "view/patterns/circuit_breaker/breaker_model.h"

#include <algorithm>

#include "parts/calls/call_events.h"

namespace orrery::view {

namespace {

std::vector<Name> breakerEvents() {
  std::vector<Name> events = BreakerHistory::events();
  events.insert(events.end(), {calls::kBreakerHeard, calls::kBreakerRefused});
  return events;
}

}  // namespace

BreakerModel::BreakerModel(const run_file::RunFile& file)
    : file_(file),
      bucket_(std::max(Duration::nanoseconds(1), file.info().end.since_start() / std::int64_t{kBuckets})),
      feed_(file, breakerEvents(), {RecordKind::crashed, RecordKind::restarted}),
      counts_(file.info().nodes.size()) {}

void BreakerModel::add(const BreakerHistory::Transition& transition) {
  const BreakerPeriod& begun = transition.begun;
  BreakerLog& breaker = logs_[{begun.node, begun.callee}];
  breaker.periods.set(begun.began.id, begun);
  if (transition.is_trip()) breaker.trips.add(begun.began.id);
  if (transition.is_reopening()) breaker.reopenings.add(begun.began.id);
  addToLane(begun);
}

// A breaker gets a lane with the first change of its state.
void BreakerModel::addToLane(const BreakerPeriod& begun) {
  const std::string on = begun.target(file_.info().nodes);
  auto lane = std::ranges::find_if(lanes_, [&](const auto& one) { return one.node == begun.node && one.on == on; });
  const auto append = [&](const BreakerPeriod& period) {
    lane->periods.back().to = std::min(lane->periods.back().to, period.from());
    if (period.cause != BreakerPeriod::Cause::crash) lane->periods.push_back(period);
  };
  if (lane != lanes_.end()) return append(begun);
  if (begun.state == BreakerState::closed) return;
  lane = lanes_.insert(std::ranges::upper_bound(lanes_, begun.node, {}, &BreakerLane::node),
                       {begun.node, on, {BreakerPeriod()}});
  for (const auto& [event, period] : log(begun.node, begun.callee).periods.until(begun.began.id)) append(period);
}

void BreakerModel::count(const Record& record) {
  if (index(record.node) >= counts_.size()) return;
  std::vector<CallCounts>& counts = counts_[index(record.node)];
  if (counts.empty()) counts.resize(kBuckets + 1);
  CallCounts& here = counts[std::min(static_cast<std::size_t>(record.time.since_start() / bucket_), kBuckets)];
  const NodeId target = record.as<calls::OfBreaker>().target;
  BreakerLog& breaker = logs_[{record.node, target}];
  if (record.name == calls::kBreakerRefused.id()) {
    ++here.refused;
    breaker.rejections.add(record.id);
    return breaker.calls.set(record.id, {.isRejected = true});
  }
  const BreakerPeriod& period = history_.add({record.node, target});
  const auto heard = calls::kBreakerHeard.of(record);
  BreakerCall call{heard.duration, heard.is_error};
  call.isLate = period.state == BreakerState::half_open && record.time - call.took < period.from();
  ++here.heard;
  breaker.recorded.set(record.id, call);
  breaker.calls.set(record.id, call);
  if (!call.hasFailed) return;
  ++here.failed;
  breaker.failures.add(record.id);
}

bool BreakerModel::readOn(std::size_t events, const std::function<void(const Record&)>& onRead) {
  return feed_.read(events, [&](const run_file::Event& event) {
    const Record& record = event.record;
    const bool isCall = record.name == calls::kBreakerHeard.id() || record.name == calls::kBreakerRefused.id();
    if (isCall) count(record);
    const std::vector<BreakerHistory::Transition> transitions = history_.follow(record);
    for (const BreakerHistory::Transition& transition : transitions) add(transition);
    if (onRead && (isCall || !transitions.empty() || record.kind != RecordKind::event)) onRead(record);
  });
}

const BreakerLog& BreakerModel::log(NodeId node, NodeId peer) const {
  static const BreakerLog unused;
  const auto found = logs_.find({node, peer});
  return found == logs_.end() ? unused : found->second;
}

std::span<const BreakerLog::Calls::Entry> BreakerLog::window(std::int64_t size, RecordId now) const {
  const std::size_t known = recorded.until(now).size() - recorded.until(periods.at(now).window_began).size();
  return recorded.last(std::min(static_cast<std::size_t>(size), known), now);
}

}  // namespace orrery::view
