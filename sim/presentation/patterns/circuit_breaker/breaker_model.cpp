#include "presentation/patterns/circuit_breaker/breaker_model.h"

#include <algorithm>
#include <iterator>

#include "services/calls/call_events.h"

namespace orrery::gui {

namespace {

using run_file::Event;

struct Change {
  Name event;
  BreakerState to;
  bool isOrdered = false;
};
constexpr Change kChanges[] = {{calls::kBreakerOpened, BreakerState::open},
                               {calls::kBreakerProbing, BreakerState::half_open},
                               {calls::kBreakerReopened, BreakerState::open},
                               {calls::kBreakerOverdue, BreakerState::open},
                               {calls::kBreakerClosed, BreakerState::closed},
                               {calls::kBreakerForcedOpen, BreakerState::forced_open, true},
                               {calls::kBreakerDisabled, BreakerState::disabled, true},
                               {calls::kBreakerMetricsOnly, BreakerState::metrics_only, true},
                               {calls::kBreakerReset, BreakerState::closed, true}};

std::vector<Name> breakerEvents() {
  std::vector<Name> events{calls::kBreakerReached, calls::kBreakerHeard, calls::kBreakerRefused, calls::kPoliciesSet};
  for (const Change& one : kChanges) events.push_back(one.event);
  return events;
}

}  // namespace

BreakerModel::BreakerModel(const run_file::RunFile& file)
    : file_(file),
      bucket_(std::max(Duration::nanoseconds(1), file.info().end.since_start() / std::int64_t{kBuckets})),
      feed_(file, breakerEvents(), {RecordKind::crashed, RecordKind::restarted}),
      counts_(file.info().nodes.size()) {}

BreakerLane& BreakerModel::laneOf(const Record& record) {
  std::string on;
  const auto& nodes = file_.info().nodes;
  if (index(record.peer) < nodes.size())
    on = record.c >= calls::kEndpointsOwn ? nodes[index(record.peer)].name : nodes[index(record.peer)].group;
  const auto known = std::find_if(lanes_.begin(), lanes_.end(),
                                  [&](const BreakerLane& lane) { return lane.node == record.node && lane.on == on; });
  if (known != lanes_.end()) return *known;
  const auto place =
      std::find_if(lanes_.begin(), lanes_.end(), [&](const BreakerLane& lane) { return lane.node > record.node; });
  return *lanes_.insert(place, BreakerLane{record.node, on, {{Instant::start(), Instant::max()}}});
}

void BreakerModel::change(const Event& event) {
  const Record& record = event.record;
  // New policies come with new breakers.
  const bool isReplaced = record.name == calls::kPoliciesSet.id() && record.c != 0;
  if (record.kind != RecordKind::event || isReplaced)
    for (auto& [key, one] : logs_)
      if (key.first == record.node) one.phases.set(record.id, {BreakerState::closed, record, record.id});
  for (BreakerLane& lane : lanes_) {
    if (lane.node != record.node) continue;
    // A breaker is lost with its node's memory.
    if (record.kind == RecordKind::crashed || isReplaced) lane.pieces.back().to = record.time;
    if (record.kind == RecordKind::restarted || isReplaced)
      lane.pieces.push_back({record.time, Instant::max(), BreakerState::closed, record.id});
  }
  if (record.kind != RecordKind::event) return;
  reachedRates_.follow(record);
  const auto found = std::find_if(std::begin(kChanges), std::end(kChanges),
                                  [&](const Change& one) { return one.event.id() == record.name; });
  if (found == std::end(kChanges)) return;
  BreakerLog& breaker = logs_[{record.node, record.peer}];
  BreakerPhase& phase = breaker.phases.change(record.id);
  if (found->to == BreakerState::open) (phase.countsProbes ? breaker.reopenings : breaker.trips).add(record.id);
  // An open breaker keeps the window that opened it.
  if (found->to == BreakerState::open)
    phase = {found->to, record, phase.windowBegan, phase.countsProbes, phase.countsProbes ? phase.reopenings + 1 : 0};
  else
    phase = {found->to, record, record.id, found->to == BreakerState::half_open, phase.reopenings};
  BreakerLane& lane = laneOf(record);
  if (lane.pieces.back().to == Instant::max()) lane.pieces.back().to = record.time;
  BreakerPiece& piece = lane.pieces.emplace_back();
  piece.from = record.time;
  piece.to = Instant::max();
  piece.state = found->to;
  piece.event = record.id;
  if (found->isOrdered) piece.why = "by admin command";
  if (found->isOrdered || piece.state == BreakerState::half_open) return;
  piece.calls = record.a;
  piece.failed = record.b;
  piece.slow = record.c % calls::kEndpointsOwn;
  if (piece.state == BreakerState::open) piece.why = reachedRates_.text(record).value_or("");
}

void BreakerModel::count(const Record& record) {
  if (index(record.node) >= counts_.size()) return;
  std::vector<CallCounts>& counts = counts_[index(record.node)];
  if (counts.empty()) counts.resize(kBuckets + 1);
  CallCounts& here = counts[std::min(static_cast<std::size_t>(record.time.since_start() / bucket_), kBuckets)];
  BreakerLog& breaker = logs_[{record.node, record.peer}];
  if (record.name == calls::kBreakerRefused.id()) {
    ++here.refused;
    breaker.rejections.add(record.id);
    return breaker.calls.set(record.id, {.isRejected = true});
  }
  const BreakerPhase phase = breaker.phases.latest();
  BreakerCall call{Duration::nanoseconds(record.b), record.a != 0};
  call.isLate = phase.state == BreakerState::half_open && record.time - call.took < phase.change.time;
  ++here.heard;
  breaker.recorded.set(record.id, call);
  breaker.calls.set(record.id, call);
  if (!call.hasFailed) return;
  ++here.failed;
  breaker.failures.add(record.id);
}

bool BreakerModel::readOn(std::size_t events, const std::function<void(const Record&)>& onRead) {
  return feed_.read(events, [&](const Event& event) {
    const NameId name = event.record.name;
    name == calls::kBreakerHeard.id() || name == calls::kBreakerRefused.id() ? count(event.record) : change(event);
    if (onRead && name != calls::kPoliciesSet.id()) onRead(event.record);
  });
}

const BreakerLog& BreakerModel::log(NodeId node, NodeId peer) const {
  static const BreakerLog unused;
  const auto found = logs_.find({node, peer});
  return found == logs_.end() ? unused : found->second;
}

std::span<const BreakerLog::Calls::Entry> BreakerLog::window(std::int64_t size, RecordId now) const {
  const std::size_t known = recorded.until(now).size() - recorded.until(phases.at(now).windowBegan).size();
  return recorded.last(std::min(static_cast<std::size_t>(size), known), now);
}

}  // namespace orrery::gui
