#include "presentation/patterns/view_history.h"

#include <algorithm>

#include "patterns/cqrs/cqrs_events.h"
#include "patterns/registry.h"
#include "presentation/patterns/record_piece.h"
#include "run_file/closing.h"
#include "services/protocol/store_events.h"

namespace orrery::gui {

using run_file::Event;

ViewHistory::ViewHistory(const run_file::RunFile& file)
    : file_(file),
      bucket_(std::max(Duration::nanoseconds(1), file.info().end.since_start() / std::int64_t{kBuckets})),
      reads_(kBuckets + 1) {
  commits_.on_start(file.info().nodes);
  const auto scenario = run_file::scenario_of(file);
  if (!scenario) return;
  for (const Group& group : scenario->groups) {
    if (!is_view(*group.kind)) continue;
    const SystemGraph& system = system_of(group.values);
    const SystemGraph::Groups producers = system.producers_for(spec_of(group.values));
    const GroupSpec* views = system.find(group.name);
    if (views == nullptr || producers.size() != 1 || producers.front()->nodes.empty()) continue;
    for (const NodeId view : views->nodes) producers_[view] = producers.front()->nodes.front();
  }
}

// The events name only the broker, whose topics can carry the changes of different stores.
NodeId ViewHistory::sourceOf(const Record& projected) const {
  const auto relayed = relayed_.find(projected.peer);
  const NodeId recorded = relayed == relayed_.end() ? projected.peer : relayed->second;
  const auto producer = producers_.find(projected.node);
  const auto& nodes = file_.info().nodes;
  if (producer == producers_.end() || index(producer->second) >= nodes.size()) return recorded;
  return nodes.at(index(recorded)).group == nodes[index(producer->second)].group ? recorded : producer->second;
}

std::size_t ViewHistory::bucketOf(Instant time) const {
  return static_cast<std::size_t>(std::min(time.since_start() / bucket_, static_cast<std::int64_t>(kBuckets)));
}

FollowedStore& ViewHistory::storeOf(NodeId source) {
  // The nodes of a replicated or sharded store count as one.
  const auto& nodes = file_.info().nodes;
  const NodeKind* kind = find_node_kind(nodes[index(source)].kind);
  if (kind != nullptr && std::ranges::count(kind->events, store::kCommitted.id(), &DomainEvent::id) > 0)
    source = commits_.first_of_group(source);
  for (FollowedStore& store : stores_)
    if (store.written.node == source) return store;
  return stores_.emplace_back(FollowedStore{{source, std::vector<std::int64_t>(kBuckets + 1)}, {}});
}

bool ViewHistory::readOn(std::size_t events) {
  const bool hasMoreChanges = readChanges(events);
  const bool hasMoreReads = readOperations(events);
  return hasMoreChanges || hasMoreReads;
}

bool ViewHistory::readChanges(std::size_t count) {
  std::vector<Name> names = CommitHistory::write_and_recovery_events();
  names.insert(names.end(), {cqrs::kRelayBegan, cqrs::kProjected});
  const RecordPiece piece = read_piece(file_, names, changesRead_, count);
  for (const Record& record : piece.records) followChange(record);
  changesRead_ = piece.end;
  return changesRead_ != file_.last();
}

void ViewHistory::followChange(const Record& record) {
  const auto add = [&](ChangeCurve& curve, Instant since, std::int64_t changes) {
    for (std::size_t part = bucketOf(since); part <= kBuckets; ++part) curve.counts[part] += changes;
  };
  if (record.name == cqrs::kRelayBegan.id()) relayed_[NodeId{static_cast<std::uint32_t>(record.a)}] = record.peer;
  if (record.name == cqrs::kProjected.id()) add(shownBy(record), record.time, 1);
  const CommitHistory::Update update = commits_.follow(record);
  if (update.kind == CommitHistory::Update::appended) add(storeOf(record.node).written, record.time, 1);
  // No view can have shown a write that never became durable. It can have shown those of a lost disk, so they count.
  if (update.kind != CommitHistory::Update::recovered || record.kind == RecordKind::restarted) return;
  for (const Commit& commit : commits_.commits())
    if (commit.erased == record.id) add(storeOf(record.node).written, record.time, -1);
}

// The curves are in the order of their nodes.
ChangeCurve& ViewHistory::shownBy(const Record& projected) {
  std::vector<ChangeCurve>& shown = storeOf(sourceOf(projected)).shown;
  const auto known = std::ranges::lower_bound(shown, projected.node, {}, &ChangeCurve::node);
  if (known != shown.end() && known->node == projected.node) return *known;
  return *shown.insert(known, {projected.node, std::vector<std::int64_t>(kBuckets + 1)});
}

// Beginnings and ends in the order in which they happened.
bool ViewHistory::readOperations(std::size_t count) {
  std::vector<Event> events = file_.events_of(RecordKind::invoked, kNoName, next(operationsRead_), count);
  const bool isMore = events.size() == count;
  const RecordId until = isMore ? events.back().record.id : file_.last();
  std::vector<Event> ends = file_.events_of(RecordKind::ok, kNoName, next(operationsRead_), 4 * count);
  std::erase_if(ends, [&](const Event& event) { return event.record.id > until; });
  std::erase_if(events, [&](const Event& event) { return event.record.id > until; });
  events.insert(events.end(), ends.begin(), ends.end());
  std::sort(events.begin(), events.end(), [](const Event& a, const Event& b) { return a.record.id < b.record.id; });
  for (const Event& event : events) {
    const std::optional<ReadAge> read = ages_.follow(event.record);
    if (!read) continue;
    ReadCounts& here = reads_[bucketOf(event.record.time)];
    ++(read->misses_own ? here.misses_own : read->versions > 0 ? here.old : here.recent);
  }
  operationsRead_ = until;
  return isMore;
}

}  // namespace orrery::gui
