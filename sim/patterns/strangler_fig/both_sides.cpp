#include "patterns/strangler_fig/both_sides.h"

#include <algorithm>

#include "patterns/strangler_fig/strangler_events.h"

namespace orrery::strangler {

RoutedStores::RoutedStores(const ParameterValues& facade) {
  const std::vector<SystemBehind> systems = systems_behind(facade);
  for (const Call& call : facade.calls()) {
    SystemGraph::Groups groups = systems[groups_.size()].stores;
    if (const GroupSpec* called = system_of(facade).find(call.target)) groups.push_back(called);
    for (const GroupSpec* group : groups)
      for (const NodeId node : group->nodes) places_.insert_or_assign(node, groups_.size());
    groups_.push_back(call.target);
  }
  groups_.resize(std::max<std::size_t>(2, groups_.size()));
}

std::vector<NodeId> RoutedStores::nodes() const {
  std::vector<NodeId> nodes;
  for (const auto& [node, place] : places_) nodes.push_back(node);
  return nodes;
}

std::optional<std::size_t> RoutedStores::place_of(NodeId node) const {
  const auto place = places_.find(node);
  return place == places_.end() ? std::nullopt : std::optional(place->second);
}

void BothSides::on_start(std::span<const RunInfo::NodeInfo> nodes) {
  for (std::uint32_t i = 0; i < nodes.size(); ++i) {
    if (nodes[i].kind == "change-capture") captures_.insert(NodeId{i});
    if (nodes[i].kind == "reconciler") reconcilers_.insert(NodeId{i});
  }
}

void BothSides::follow(const Record& record) {
  const auto place = stores_.place_of(record.node);
  if (place && record.name == store::kCommitted.id() && record.c > 0) {
    std::vector<StoredLog::Change>& changes = commits_[*place][record.b];
    if (std::ssize(changes) < record.c) changes.resize(static_cast<std::size_t>(record.c));
    // Other replicas record the same commit later.
    if (StoredLog::Change& change = changes[static_cast<std::size_t>(record.c - 1)]; change.client == kNoNode)
      change = {0, record.b, record.time, record.peer, record.a};
  } else if (place) {
    logs_[*place].follow(record);
  } else if (const auto target = stores_.place_of(record.peer)) {
    if (record.name == kBackfilled.id()) backfilled_to_[*target - 1] = record.a;
    if (record.name == kChangeSkipped.id() && *target > 0 && latest(*target, record.a) == nullptr)
      found_backfilled_[record.a] = record.c;
    if (record.name != kChangeCopied.id() && (record.name != kChangeSkipped.id() || record.b != record.c)) return;
    std::int64_t& version = copied_[{*target, record.a}];
    version = std::max(version, record.b);
  }
}

const StoredLog::Change* BothSides::find(std::size_t place, std::int64_t entity, std::int64_t version) const {
  const auto changes = versions(place).find(entity);
  if (changes == versions(place).end() || version < 1 || version > std::ssize(changes->second)) return nullptr;
  return &changes->second[static_cast<std::size_t>(version - 1)];
}

std::set<std::int64_t> BothSides::entities(std::size_t route) const {
  std::set<std::int64_t> entities;
  for (const std::size_t place : {std::size_t{0}, route + 1})
    for (const auto& [entity, changes] : versions(place))
      if (entity >= 0 && !changes.empty() && stores_.route_of(entity) == route) entities.insert(entity);
  return entities;
}

const StoredLog::Change* BothSides::latest(std::size_t place, std::int64_t entity) const {
  const auto changes = versions(place).find(entity);
  return changes == versions(place).end() || changes->second.empty() ? nullptr : &changes->second.back();
}

Instant BothSides::changed(std::int64_t entity) const {
  Instant time;
  for (const std::size_t place : {std::size_t{0}, stores_.route_of(entity) + 1})
    if (const StoredLog::Change* change = latest(place, entity)) time = std::max(time, change->time);
  return time;
}

std::int64_t BothSides::backfilled(std::int64_t entity) const {
  const auto end = backfilled_to_.find(stores_.route_of(entity));
  const auto changes = versions(0).find(entity);
  if (end == backfilled_to_.end() && found_backfilled_.contains(entity)) return found_backfilled_.at(entity);
  if (end == backfilled_to_.end() || changes == versions(0).end()) return 0;
  return std::count_if(changes->second.begin(), changes->second.end(),
                       [&](const StoredLog::Change& change) { return change.position < end->second; });
}

// Nobody where it was never written, nothing where a reconciler has.
std::optional<BothSides::Writer> BothSides::writer(std::size_t place, std::int64_t entity) const {
  const StoredLog::Change* change = latest(place, entity);
  if (change == nullptr && place > 0) change = find(0, entity, backfilled(entity));
  if (change == nullptr) return Writer{kNoNode, 0};
  if (const auto copied = copied_.find({place, entity});
      captures_.contains(change->client) && copied != copied_.end()) {
    const StoredLog::Change* original =
        place > 0 ? find(0, entity, copied->second)
                  : find(stores_.route_of(entity) + 1, entity, copied->second - backfilled(entity));
    if (original != nullptr) change = original;
  }
  if (reconcilers_.contains(change->client)) return std::nullopt;
  return Writer{change->client, change->operation};
}

bool BothSides::differ(std::int64_t entity) const {
  const auto before = writer(0, entity), now = writer(stores_.route_of(entity) + 1, entity);
  return before && now && *before != *now;
}

}  // namespace orrery::strangler
