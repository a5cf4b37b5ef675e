#include "presentation/patterns/strangler_fig/route_history.h"

#include "patterns/strangler_fig/strangler_events.h"
#include "presentation/patterns/record_piece.h"
#include "presentation/patterns/recording_groups.h"
#include "presentation/run_scenario.h"
#include "services/calls/call_events.h"
#include "services/protocol/store_events.h"

namespace orrery::gui {

namespace {

using namespace strangler;

constexpr Name kRead[] = {kRouteSet,         kToOld,         kToNew,        kCompared,      kNoiseCompared,
                          kWronglyAnswered,  calls::kGaveUp, kChangeCopied, kChangeSkipped, kBackfilled,
                          store::kPartCopied};

}  // namespace

RouteCounts& RouteCounts::operator+=(const RouteCounts& other) {
  toOld += other.toOld;
  toNew += other.toNew;
  wrong += other.wrong;
  failed += other.failed;
  compared += other.compared;
  differed += other.differed;
  controls += other.controls;
  noisy += other.noisy;
  return *this;
}

const RoutePiece& RouteLane::pieceAt(Instant time) const {
  return *std::find_if(pieces.rbegin(), pieces.rend(), [&](const RoutePiece& piece) { return piece.from <= time; });
}

RouteHistory::RouteHistory(const run_file::RunFile& file, std::size_t facade)
    : file_(file), bucket_(std::max(Duration::nanoseconds(1), file.info().end.since_start() / kBuckets)) {
  const auto& nodes = file.info().nodes;
  laneOf_.resize(nodes.size());
  areFacades_.resize(nodes.size());
  const auto scenario = run_file::scenario_of(file);
  const auto facades = scenario ? facadesIn(*scenario) : std::vector<FacadeSystems>();
  if (facade >= facades.size()) return;
  const std::vector<std::string>& systems = facades[facade].systems;
  for (std::size_t route = 0; route + 1 < systems.size(); ++route) {
    RouteLane& lane = lanes_.emplace_back();
    lane.name = systems[route + 1];
    lane.pieces = {{Instant::start(), Instant::max(), {}}};
    lane.counts.resize(kBuckets + 1);
  }
  epochs_.resize(lanes_.size());
  for (std::uint32_t i = 0; i < nodes.size(); ++i) {
    areFacades_[i] = nodes[i].group == facades[facade].group;
    const auto system = std::find(systems.begin() + 1, systems.end(), nodes[i].group);
    if (system == systems.end()) continue;
    laneOf_[i] = static_cast<std::size_t>(system - systems.begin()) - 1;
    NodeId& service = lanes_[*laneOf_[i]].service;
    service = std::min(service, NodeId{i});
  }
  const bool backfills = !groupsRecording(file, kBackfilled.id()).empty();
  if (!backfills && groupsRecording(file, kDriftFound.id()).empty()) return;
  sides_.emplace(RoutedStores(std::ranges::find(scenario->groups, facades[facade].group, &Group::name)->values));
  sides_->on_start(nodes);
  data_.resize(lanes_.size());
  for (RouteLane& lane : lanes_) lane.data.resize(kBuckets + 1);
  // Otherwise both systems begin alike.
  for (Data& data : data_) data.copied = backfills ? 0 : 1;
}

void RouteHistory::add(const Record& record) {
  if (sides_) followData(record);
  if (!areFacades_[index(record.node)] || index(record.peer) >= laneOf_.size() || !laneOf_[index(record.peer)]) return;
  RouteLane& lane = lanes_[*laneOf_[index(record.peer)]];
  RouteCounts& counts = lane.counts[bucketOf(record.time)];
  if (record.name == kRouteSet.id()) setRoute(*laneOf_[index(record.peer)], record);
  if (record.name == kToOld.id()) ++counts.toOld;
  if (record.name == kToNew.id()) ++counts.toNew;
  if (record.name == kWronglyAnswered.id()) ++counts.wrong;
  // Nobody is hurt by a copy that fails.
  if (record.name == calls::kGaveUp.id() && lane.pieces.back().step.stage >= Stage::canary) ++counts.failed;
  if (record.name == kCompared.id()) {
    ++counts.compared;
    counts.differed += record.b != 0 ? 1 : 0;
  }
  if (record.name == kNoiseCompared.id()) {
    ++counts.controls;
    counts.noisy += record.b != 0 ? 1 : 0;
  }
}

// The first facade that goes by a new state begins it for all: the others follow within a message's time, or are cut
// off and go by what was before.
void RouteHistory::setRoute(std::size_t route, const Record& record) {
  const Step step{static_cast<Stage>(record.a), record.b};
  RouteLane& lane = lanes_[route];
  if (record.c <= epochs_[route]) return;
  epochs_[route] = record.c;
  if (step == lane.pieces.back().step) return;
  lane.pieces.back().to = record.time;
  lane.pieces.push_back({record.time, Instant::max(), step, record.id});
}

std::optional<std::size_t> RouteHistory::routeOfData(const Record& record) const {
  const RoutedStores& stores = sides_->stores();
  if (const auto write = reported_write(record); write && stores.place_of(record.node) && write->entity >= 0)
    return stores.route_of(write->entity);
  if ((record.name == kChangeCopied.id() || record.name == kChangeSkipped.id()) && record.a >= 0)
    return stores.route_of(record.a);
  if (record.name == store::kPartCopied.id()) return static_cast<std::size_t>(record.c);
  if (record.name == kBackfilled.id() || record.name == kRouteSet.id()) return stores.route_to(record.peer);
  return std::nullopt;
}

void RouteHistory::followData(const Record& record) {
  sides_->follow(record);
  if (record.kind == RecordKind::restarted && record.a == 0)
    for (std::size_t route = 0; route < data_.size(); ++route) {
      keepData(route, record.time);
      for (const std::int64_t entity : sides_->entities(route)) compare(entity);
    }
  const auto route = routeOfData(record);
  if (!route || *route >= data_.size()) return;
  keepData(*route, record.time);
  Data& data = data_[*route];
  if (const auto write = reported_write(record)) compare(write->entity);
  if (record.name == kChangeCopied.id() || record.name == kChangeSkipped.id()) compare(record.a);
  if (record.name == store::kPartCopied.id())
    data.copied = static_cast<double>(record.a) / static_cast<double>(record.b);
  if (record.name == kRouteSet.id()) data.isRetired = record.a == static_cast<std::int64_t>(Stage::retired);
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
void RouteHistory::keepData(std::size_t route, Instant until) {
  Data& data = data_[route];
  const bool isCompared = data.copied == 1 && !data.isRetired;
  const RouteData now{data.copied, isCompared ? static_cast<std::uint32_t>(data.differing.size()) : 0};
  std::vector<RouteData>& kept = lanes_[route].data;
  for (const std::size_t end = bucketOf(until); data.known <= end; ++data.known) kept[data.known] = now;
  RouteData& here = kept[bucketOf(until)];
  here = {now.copied, std::min(here.differing, now.differing)};
}

bool RouteHistory::readOn(std::size_t count) {
  if (lanes_.empty()) return false;
  std::vector<Name> names = sides_ ? CommitHistory::write_and_recovery_events() : std::vector<Name>();
  names.insert(names.end(), std::begin(kRead), std::end(kRead));
  const RecordPiece piece = read_piece(file_, names, read_, count);
  for (const Record& record : piece.records) add(record);
  read_ = piece.end;
  for (std::size_t route = 0; route < data_.size(); ++route) keepData(route, file_.reached());
  return read_ != file_.last();
}

}  // namespace orrery::gui
