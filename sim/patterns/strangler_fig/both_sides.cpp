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
  history_.on_start(nodes);
  for (std::uint32_t i = 0; i < nodes.size(); ++i) {
    if (nodes[i].kind == "change-capture") captures_.insert(NodeId{i});
    if (nodes[i].kind == "reconciler") reconcilers_.insert(NodeId{i});
  }
}

void BothSides::follow(const Record& record) {
  if (const auto place = stores_.place_of(record.node)) {
    if (record.kind == RecordKind::restarted && !record.as<records::Restarted>().has_disk && *place > 0)
      backfilled_to_.erase(*place - 1);
    if (history_.follow(record).kind != CommitHistory::Update::appended) return;
    store_at_[*place] = history_.commits().back().store;
    written_.insert(history_.commits().back().entity);
  } else if (const auto backfill = kBackfilled.in(record)) {
    if (const auto target = stores_.place_of(backfill->service)) backfilled_to_[*target - 1] = backfill->position;
  } else if (const auto copied = kChangeCopied.in(record)) {
    follow_change(copied->target, copied->entity, copied->source_version, copied->source_version);
  } else if (const auto skipped = kChangeSkipped.in(record)) {
    follow_change(skipped->target, skipped->entity, skipped->source_version, skipped->target_version);
  }
}

void BothSides::follow_change(NodeId store, std::int64_t entity, std::int64_t source_version,
                              std::int64_t target_version) {
  const auto target = stores_.place_of(store);
  if (!target) return;
  // A store that has a change without having committed it got it with the backfill.
  if (*target > 0 && latest(*target, entity) == nullptr) found_backfilled_[entity] = target_version;
  if (source_version != target_version) return;
  std::int64_t& version = copied_[{*target, entity}];
  version = std::max(version, source_version);
}

std::set<std::int64_t> BothSides::entities(std::size_t route) const {
  std::set<std::int64_t> entities;
  for (const std::int64_t entity : written_)
    if (entity >= 0 && stores_.route_of(entity) == route &&
        (latest(0, entity) != nullptr || latest(route + 1, entity) != nullptr))
      entities.insert(entity);
  return entities;
}

Instant BothSides::changed(std::int64_t entity) const {
  Instant time;
  for (const std::size_t place : {std::size_t{0}, stores_.route_of(entity) + 1})
    if (const Commit* change = latest(place, entity)) time = std::max(time, change->time);
  return time;
}

std::int64_t BothSides::backfilled(std::int64_t entity) const {
  const auto end = backfilled_to_.find(stores_.route_of(entity));
  if (end == backfilled_to_.end()) return found_backfilled_.contains(entity) ? found_backfilled_.at(entity) : 0;
  for (std::int64_t version = 0;; ++version) {
    const Commit* next = find(0, entity, version + 1);
    if (next == nullptr || next->position == kNoPosition || next->position >= end->second) return version;
  }
}

// Nobody where it was never written, nothing where a reconciler has.
std::optional<BothSides::Writer> BothSides::writer(std::size_t place, std::int64_t entity) const {
  const Commit* change = latest(place, entity);
  if (change == nullptr && place > 0) change = find(0, entity, backfilled(entity));
  if (change == nullptr) return Writer{kNoNode, 0};
  if (const auto copied = copied_.find({place, entity});
      captures_.contains(change->origin.client) && copied != copied_.end()) {
    const Commit* original = place > 0
                                 ? find(0, entity, copied->second)
                                 : find(stores_.route_of(entity) + 1, entity, copied->second - backfilled(entity));
    if (original != nullptr) change = original;
  }
  if (reconcilers_.contains(change->origin.client)) return std::nullopt;
  return Writer{change->origin.client, change->origin.operation};
}

bool BothSides::differ(std::int64_t entity) const {
  const auto before = writer(0, entity), now = writer(stores_.route_of(entity) + 1, entity);
  return before && now && *before != *now;
}

}  // namespace orrery::strangler
