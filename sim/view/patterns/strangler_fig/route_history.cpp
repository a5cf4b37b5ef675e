#include "view/patterns/strangler_fig/route_history.h"

#include "parts/calls/call_events.h"
#include "parts/protocol/service_events.h"
#include "parts/protocol/store_events.h"
#include "patterns/strangler_fig/strangler_events.h"
#include "view/patterns/recording_groups.h"
#include "view/run_scenario.h"

namespace orrery::view {

namespace {

using namespace strangler;

constexpr Name kRead[] = {kRouteSet,          kToOld,         kToNew,        kCompared,      kNoiseCompared,
                          kWronglyAnswered,   calls::kGaveUp, kChangeCopied, kChangeSkipped, kBackfilled,
                          store::kPartCopied, kRolledBack,    kJudged,       kHalfWritten,   kTooLargeToCopy,
                          kBatchBackfilled};
// The node that an event of kRead is about. If it is one of a new service, it tells the route.
struct AboutNode {
  NodeId subject = kNoNode;
  ORRERY_FIELDS(subject, _, _, _);
};
// By strangler::Reason.
constexpr std::string_view kRollbackReasons[] = {"",
                                                 "too many errors",
                                                 "too slow",
                                                 "responses differ",
                                                 "",
                                                 "admin command",
                                                 "no traffic",
                                                 "another route failed",
                                                 "a metric guard failed"};

RouteCounts totalsBefore(const RouteLane& lane, Instant time) {
  const auto all = lane.totals.until(RecordId{UINT64_MAX});
  const auto later = std::ranges::partition_point(all, [&](const auto& entry) { return entry.value.time < time; });
  return later == all.begin() ? RouteCounts() : later[-1].value.counts;
}

}  // namespace

std::string_view RoutePiece::reasonText() const { return kRollbackReasons[static_cast<std::size_t>(reason)]; }

RouteCounts RouteLane::between(Instant from, Instant before) const {
  return totalsBefore(*this, std::max(from, before)) - totalsBefore(*this, from);
}

RouteCounts RouteLane::inStage(RecordId now) const {
  return totals.at(now).counts - totals.at(piecesUntil(now).back().event).counts;
}

std::span<const RoutePiece> RouteLane::piecesUntil(RecordId now) const {
  return {pieces.begin(), std::ranges::upper_bound(pieces, now, {}, &RoutePiece::event)};
}

RouteData RouteLane::dataAt(Instant time) const {
  auto entry = std::ranges::upper_bound(data, time, {}, &RouteData::since);
  RouteData now = entry == data.begin() ? RouteData() : *--entry;
  while (entry != data.begin() && entry->since > time - settling)
    now.differing = std::min(now.differing, (--entry)->differing);
  return now;
}

const RoutePiece& RouteLane::pieceAt(Instant time) const {
  return *std::find_if(pieces.rbegin(), pieces.rend(), [&](const RoutePiece& piece) { return piece.from <= time; });
}

RouteHistory::RouteHistory(const run_file::RunFile& file, std::size_t facade, Detail detail)
    : file_(file), bucket_(std::max(Duration::nanoseconds(1), file.info().end.since_start() / kBuckets)) {
  const auto& nodes = file.info().nodes;
  laneOf_.resize(nodes.size());
  areFacades_.resize(nodes.size());
  const auto scenario = run_file::scenario_of(file);
  if (!scenario) return;
  const auto facades = facadesIn(*scenario);
  if (facade >= facades.size()) return;
  const std::vector<std::string>& systems = facades[facade].systems;
  for (std::size_t route = 0; route + 1 < systems.size(); ++route) {
    RouteLane& lane = lanes_.emplace_back();
    lane.name = systems[route + 1];
    lane.settling = scenario->run_for / kBuckets;
    lane.pieces = {{Instant::start(), Instant::max(), {}}};
  }
  epochs_.resize(lanes_.size());
  for (std::uint32_t i = 0; i < nodes.size(); ++i) {
    areFacades_[i] = nodes[i].group == facades[facade].group;
    const auto system = std::find(systems.begin() + 1, systems.end(), nodes[i].group);
    if (system == systems.end()) continue;
    const std::size_t route = static_cast<std::size_t>(system - systems.begin()) - 1;
    laneOf_[i] = route;
    NodeId& service = lanes_[route].service;
    service = std::min(service, NodeId{i});
  }
  if (detail == Detail::steps) {
    feed_.emplace(file_, std::vector<Name>{kRouteSet}, std::vector<RecordKind>());
    return;
  }
  const ParameterValues& values = std::ranges::find(scenario->groups, facades[facade].group, &Group::name)->values;
  if (const GroupSpec* capture = system_of(values).find(facades[facade].group)->linked(LinkType::synced_by))
    captures_.insert(capture->nodes.begin(), capture->nodes.end());
  const bool backfills = !captures_.empty();
  if (!backfills && groupsRecording(file, kDriftFound.id()).empty()) return;
  sides_ = std::make_unique<BothSides>(RoutedStores(values));
  sides_->on_start(nodes);
  // Without a backfill, both systems begin alike.
  data_.resize(lanes_.size(), {backfills ? 0.0 : 1.0, false, {}});
  for (std::size_t route = 0; route < data_.size(); ++route) keepData(route, Instant::start());
}

RouteCounts RouteHistory::recent(const RouteLane& lane, RecordId now, Instant time) const {
  constexpr Duration kRecent = Duration::seconds(1);
  const auto all = lane.totals.until(now);
  const auto isNow = [&](const auto& outage) { return outage.first <= time && time < outage.second; };
  if (all.empty() || std::ranges::any_of(outages_, isNow)) return {};
  const RouteTotals& last = all.back().value;
  if (time - last.time > last.silence()) return {};
  const RecordId began = lane.piecesUntil(now).back().event;
  const auto first = std::ranges::partition_point(all, [&](const auto& entry) {
    return entry.since < began ||
           (last.time - entry.value.time >= kRecent && (last.counts - entry.value.counts).requests() >= kEnough);
  });
  return first == all.begin() ? last.counts : last.counts - first[-1].value.counts;
}

void RouteHistory::followFacade(const Record& record) {
  if (record.kind == RecordKind::crashed || record.kind == RecordKind::paused)
    stopped_.insert(record.node);
  else
    stopped_.erase(record.node);
  const bool isOut = std::ssize(stopped_) == std::count(areFacades_.begin(), areFacades_.end(), true);
  const bool wasOut = !outages_.empty() && outages_.back().second == Instant::max();
  if (isOut && !wasOut) outages_.emplace_back(record.time, Instant::max());
  if (wasOut && !isOut) outages_.back().second = record.time;
}

void RouteHistory::add(const Record& record) {
  if (index(record.node) >= areFacades_.size()) return;
  if (sides_ && (record.kind == RecordKind::event || record.kind == RecordKind::restarted)) followData(record);
  if (record.kind != RecordKind::event && areFacades_[index(record.node)]) return followFacade(record);
  const NodeId subject = record.as<AboutNode>().subject;
  if (index(subject) >= laneOf_.size()) return;
  const std::size_t route = laneOf_[index(subject)].value_or(lanes_.size());
  if (route == lanes_.size()) return;
  RouteLane& lane = lanes_[route];
  if (record.name == kJudged.id()) lane.checks.set(record.id, record);
  if (const auto rollback = kRolledBack.in(record);
      rollback && static_cast<std::size_t>(rollback->reason) < std::size(kRollbackReasons))
    reasons_[route] = rollback->reason;
  if (!areFacades_[index(record.node)]) return;
  if (record.name == kRouteSet.id()) return setRoute(route, record);
  if (record.name == kHalfWritten.id()) return lane.halfWritten.add(record.id);
  if (record.name == kTooLargeToCopy.id()) return lane.tooLargeToCopy.add(record.id);
  auto& [time, counts] = lane.totals.change(record.id);
  time = record.time;
  counts.add(record);
  // Nobody is hurt by a copy that fails.
  if (record.name == calls::kGaveUp.id() && lane.pieces.back().step.stage >= Stage::canary) ++counts.failed;
}

// The first facade that goes by a new state begins it for all: the others follow within a message's time, or are cut
// off and go by what was before.
void RouteHistory::setRoute(std::size_t route, const Record& record) {
  const auto set = kRouteSet.of(record);
  const Step step{std::min(set.stage, Stage::retired), std::clamp<Share>(set.share, 0, kAll)};
  RouteLane& lane = lanes_[route];
  lane.adopted[record.node].set(record.id, step);
  if (set.epoch <= epochs_[route]) return;
  epochs_[route] = set.epoch;
  if (step == lane.pieces.back().step) return;
  lane.pieces.back().to = record.time;
  lane.pieces.push_back({record.time, Instant::max(), step, record.id, step < lane.pieces.back().step,
                         std::exchange(reasons_[route], {})});
}

std::optional<std::size_t> RouteHistory::routeOfData(const Record& record, const std::optional<Commit>& write) const {
  const RoutedStores& stores = sides_->stores();
  if (write && stores.place_of(record.node) && write->entity >= 0) return stores.route_of(write->entity);
  if ((kChangeCopied.is(record) || kChangeSkipped.is(record)) && record.as<EntityChange>().entity >= 0)
    return stores.route_of(record.as<EntityChange>().entity);
  if (record.name == store::kPartCopied.id() || record.name == kBatchBackfilled.id())
    return static_cast<std::size_t>(record.as<store::CopyProgress>().route);
  if (const auto backfill = kBackfilled.in(record)) return stores.route_to(backfill->service);
  if (const auto set = kRouteSet.in(record)) return stores.route_to(set->service);
  return std::nullopt;
}

void RouteHistory::followData(const Record& record) {
  // Another facade has its own capture, and numbers its own routes.
  if (!areFacades_[index(record.node)] && !captures_.contains(record.node) && !sides_->stores().place_of(record.node))
    return;
  sides_->follow(record);
  if (record.kind == RecordKind::restarted && !record.as<records::Restarted>().has_disk)
    for (std::size_t route = 0; route < data_.size(); ++route) {
      for (const std::int64_t entity : sides_->entities(route)) compare(entity);
      keepData(route, record.time);
    }
  const auto write = writes_.follow(record);
  const auto route = routeOfData(record, write);
  if (!route || *route >= data_.size()) return;
  Data& data = data_[*route];
  if (write) compare(write->entity);
  if (kChangeCopied.is(record) || kChangeSkipped.is(record)) compare(record.as<EntityChange>().entity);
  if (record.name == store::kPartCopied.id() || record.name == kBatchBackfilled.id()) {
    const auto progress = record.as<store::CopyProgress>();
    data.copied = static_cast<double>(progress.copied) / static_cast<double>(progress.total);
  }
  if (const auto set = kRouteSet.in(record)) data.isRetired = set->stage == Stage::retired;
  if (record.name == kBackfilled.id()) {
    data.copied = 1;
    for (const std::int64_t entity : sides_->entities(*route)) compare(entity);
  }
  keepData(*route, record.time);
}

void RouteHistory::compare(std::int64_t entity) {
  std::set<std::int64_t>& differing = data_[sides_->stores().route_of(entity)].differing;
  if (sides_->differ(entity))
    differing.insert(entity);
  else
    differing.erase(entity);
}

// Of what is retired the old system is told no more: there is nothing to compare.
void RouteHistory::keepData(std::size_t route, Instant now) {
  const Data& data = data_[route];
  const bool isCompared = data.copied == 1 && !data.isRetired;
  lanes_[route].data.push_back({now, data.copied, isCompared ? static_cast<std::uint32_t>(data.differing.size()) : 0});
}

bool RouteHistory::readOn(std::size_t count) {
  if (lanes_.empty()) return false;
  if (!feed_) {
    using enum RecordKind;
    std::vector<Name> names = sides_ ? CommitHistory::write_and_recovery_events() : std::vector<Name>();
    if (sides_) names.push_back(service::kEffectApplied);
    names.insert(names.end(), std::begin(kRead), std::end(kRead));
    feed_.emplace(file_, names, std::vector{crashed, restarted, paused, resumed});
  }
  return feed_->read(count, [&](const run_file::Event& event) { add(event.record); });
}

}  // namespace orrery::view
