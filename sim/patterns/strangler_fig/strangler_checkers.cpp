#include "patterns/strangler_fig/strangler_checkers.h"

#include <algorithm>
#include <tuple>

#include <fmt/format.h>

#include "engine/faults/fault.h"
#include "parts/data/commit_history.h"
#include "parts/protocol/bulk_rows.h"
#include "parts/protocol/service_call.h"
#include "parts/protocol/service_events.h"
#include "parts/protocol/store_events.h"
#include "patterns/strangler_fig/strangler_events.h"

namespace orrery::strangler {

namespace {

std::vector<NodeId> nodes_behind(const RoutedStores& stores, const EffectsBehind& effects) {
  std::vector<NodeId> nodes = stores.nodes();
  for (const auto& [node, group] : effects.groups) nodes.push_back(node);
  return nodes;
}

}  // namespace

OneAnswer::OneAnswer(std::vector<NodeId> facades, std::vector<NodeId> callers)
    : facades_(std::move(facades)), callers_(std::move(callers)), open_(facades_.size()) {}

void OneAnswer::on_start(const RunInfo& info) {
  facades_.on_start(info);
  callers_.on_start(info);
}

void OneAnswer::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    if (record.kind != RecordKind::delivered) continue;
    if (record.name == ServiceCall::name.id()) {
      if (const auto facade = facades_.position(record.node)) ++open_[*facade];
    } else if (record.name == ServiceAnswer::name.id() && callers_.position(record.node)) {
      const auto facade = facades_.position(record.as<records::Delivered>().sender);
      if (!facade) continue;
      exercise();
      if (--open_[*facade] < 0)
        violate(record, fmt::format("{} has sent more responses than it received requests", facades_.name(*facade)));
    }
  }
}

ShadowWithoutSideEffects::ShadowWithoutSideEffects(std::vector<NodeId> facades, RoutedStores stores,
                                                   EffectsBehind effects)
    : facades_(std::move(facades)),
      stores_(std::move(stores)),
      effects_(std::move(effects)),
      systems_(nodes_behind(stores_, effects_)) {}

std::vector<NodeId> ShadowWithoutSideEffects::also_observes() const { return nodes_behind(stores_, effects_); }

void ShadowWithoutSideEffects::add_keys(std::int64_t key_at_facade) {
  for (const auto& [group, numbers] : effects_.derivations) {
    IdempotencyKey key = key_at_facade;
    for (const std::int64_t number : numbers) key = idempotency_key(key, number);
    keys_.emplace(group, key);
  }
}

bool ShadowWithoutSideEffects::is_effect_of_copy(const Record& record) const {
  const auto effect = service::kEffectApplied.in(record);
  if (!effect) return false;
  const auto group = effects_.groups.find(record.node);
  return group != effects_.groups.end() && keys_.contains({group->second, effect->idempotency_key});
}

// A service tells of an effect by its idempotency key, a store by the operation.
void ShadowWithoutSideEffects::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    if (record.kind != RecordKind::event) continue;
    if ((kCopied.is(record) || kControlCopied.is(record)) && facades_.position(record.node)) {
      exercise();
      const auto copy = record.as<RequestCopied>();
      add_keys(copy.idempotency_key);
      if (kCopied.is(record)) copies_.insert({stores_.place_of(copy.service), copy.client, copy.operation});
    } else if (is_effect_of_copy(record)) {
      violate(record, fmt::format("{} performs a side effect for the shadow request of operation {}",
                                  systems_.name(record.node), service::kEffectApplied.of(record).operation));
    } else if (const auto write = writes_.follow(record)) {
      if (copies_.contains({stores_.place_of(record.node), write->origin.client, write->origin.operation}))
        violate(record, fmt::format("{} stores a write for the shadow request of operation {}",
                                    systems_.name(record.node), write->origin.operation));
    }
  }
}

ShadowAddsNoLatency::ShadowAddsNoLatency(std::vector<NodeId> facades) : facades_(std::move(facades)) {}

void ShadowAddsNoLatency::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    if (record.kind != RecordKind::event || !facades_.position(record.node)) continue;
    if (record.name == kCompared.id()) exercise();
    if (const auto delayed = kDelayedByShadow.in(record))
      violate(record, fmt::format("operation {} waited {} for a shadow request at {}", delayed->operation,
                                  to_text(delayed->delay), facades_.name(record.node)));
  }
}

PassedRequests::PassedRequests(std::vector<NodeId> facades, std::size_t keys_per_user)
    : facades_(std::move(facades)), keys_per_user_(static_cast<std::int64_t>(keys_per_user)), known_(facades_.size()) {}

void PassedRequests::on_start(const RunInfo& info) {
  for (const RunInfo::NodeInfo& node : info.nodes) names_.push_back(node.name);
}

std::optional<PassedRequests::Passed> PassedRequests::follow_facade(std::size_t facade, const Record& record) {
  if (const auto set = kRouteSet.in(record)) {
    Route& route = known_[facade][set->service];
    route.step = {set->stage, set->share};
    route.epoch = set->epoch;
  }
  const auto passed = [&](NodeId service, OperationNumber operation, std::int64_t key, std::optional<Side> side) {
    return Passed{facade, service, operation, key / keys_per_user_, known_[facade][service], side};
  };
  if (const auto sent = kToNew.in(record)) return passed(sent->next, sent->operation, sent->key, Side::new_system);
  if (const auto sent = kToOld.in(record)) return passed(sent->next, sent->operation, sent->key, Side::old_system);
  if (const auto held = kWaitsForMove.in(record)) return passed(held->service, held->operation, held->key, {});
  return std::nullopt;
}

void StickyCanary::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    const auto passed = passed_.follow(record);
    if (!passed || !passed->side) continue;
    std::vector<Seen>& seen = seen_[{passed->service, passed->user}];
    const Seen now{passed->route, *passed->side};
    bool is_known = false;
    for (const Seen& other : seen) {
      exercise();
      const Seen& earlier = other.route.epoch < now.route.epoch ? other : now;
      const Seen& later = &earlier == &now ? other : now;
      const bool is_one_epoch = other.route.epoch == now.route.epoch;
      is_known = is_known || is_one_epoch;
      if (is_one_epoch ? other.side != now.side
                       : earlier.side == Side::new_system && later.side == Side::old_system &&
                             later.route.step.share >= earlier.route.step.share)
        violate(record,
                fmt::format(
                    "user {} of route {} is sent to the {} system, but was sent to the other system at rollout step {}",
                    passed->user, passed_.name(passed->service), now.side == Side::new_system ? "new" : "old",
                    to_text(other.route.step)));
    }
    if (is_known) continue;
    seen.push_back(now);
    if (seen.size() > 2) seen.erase(seen.begin());
  }
}

void SharesHold::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    const auto passed = passed_.follow(record);
    if (!passed) continue;
    // Whether a request waits depends on its user's side, so the released ones are no random sample.
    if (!passed->side)
      waited_.insert(passed->operation);
    else if (waited_.contains(passed->operation))
      continue;
    if (passed->route.step.stage != Stage::canary || passed->user < audience_.first) continue;
    const std::int64_t user = audience_.group_of(passed->user);
    Users& users = users_[{passed->service, passed->route.step.share}];
    if (!passed->side) {
      users.waiting.insert(user);
      continue;
    }
    users.all.insert(user);
    if (passed->side == Side::new_system) users.moved.insert(user);
    users.latest = record;
  }
}

// Five standard deviations, and a user for the rounding. Those who came only while they were about to move could have
// been on either side.
void SharesHold::on_finish(Instant) {
  constexpr std::size_t kEnough = 30;
  for (const auto& [step, users] : users_) {
    if (users.all.size() < kEnough) continue;
    exercise();
    const double share = static_cast<double>(step.second) / static_cast<double>(kAll);
    const double expected = share * static_cast<double>(users.all.size());
    const auto unseen = std::count_if(users.waiting.begin(), users.waiting.end(),
                                      [&all = users.all](std::int64_t user) { return !all.contains(user); });
    const double off =
        std::max(0.0, std::abs(static_cast<double>(users.moved.size()) - expected) - 1 - static_cast<double>(unseen));
    if (off * off > 25 * expected * (1 - share))
      violate(users.latest,
              fmt::format("{} serves {} of {} users, but its canary percentage is {}", passed_.name(step.first),
                          users.moved.size(), users.all.size(), to_text(Step::at(Stage::canary, step.second))));
  }
}

void RetiredIsSilent::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    const auto passed = passed_.follow(record);
    if (!passed || passed->route.step.stage != Stage::retired) continue;
    exercise();
    if (passed->side == Side::old_system)
      violate(record, fmt::format("{} sends operation {} to the legacy system, which is retired for route {}",
                                  passed_.name(record.node), passed->operation, passed_.name(passed->service)));
  }
}

void SingleSystemOfRecord::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    if (record.kind != RecordKind::event) continue;
    if (routers_.position(record.node)) {
      follow_router(record);
    } else if (const auto write = writes_.follow(record)) {
      check_write(record, *write);
    }
  }
}

void SingleSystemOfRecord::follow_router(const Record& record) {
  if (const auto set = kRouteSet.in(record)) {
    Route& route = known_[stores_.route_to(set->service)];
    if (set->epoch <= route.epoch) return;
    if (set->share != route.share)
      for (const auto& [write, text] : route.late_writes) violate(write, text);
    route = {set->epoch, set->share, set->share};
  } else if (const auto in_sync = kInSyncConfirmed.in(record)) {
    Route& route = known_[stores_.route_to(in_sync->service)];
    if (in_sync->epoch >= route.epoch) route = {in_sync->epoch, in_sync->share_before, in_sync->share_after};
  } else if (kToOld.is(record) || kToNew.is(record)) {
    const auto passed = record.as<RequestPassed>();
    asked_.try_emplace({passed.client, passed.operation}, Asked{passed.key});
  }
}

void SingleSystemOfRecord::check_write(const Record& record, const Commit& write) {
  const std::int64_t entity = write.entity;
  const auto place = stores_.place_of(record.node);
  const auto asked = asked_.find({write.origin.client, write.origin.operation});
  if (!place || asked == asked_.end() || std::exchange(asked->second.is_written, true)) return;
  if (asked->second.key != entity) return;  // its key was drawn by the store
  exercise();
  Route& route = known_[stores_.route_of(entity)];
  const std::uint32_t user = audience_.hash_of(stores_.user_of(entity));
  const bool is_new = is_among(user, route.share);
  const std::string& group = stores_.group(*place);
  const bool is_at_owner = is_new == (*place > 0);
  if (is_at_owner && is_new != is_among(user, route.next))
    route.late_writes.emplace_back(record, fmt::format("{} accepts a write from user {} during that user's cutover",
                                                       group, stores_.user_of(entity)));
  else if (!is_at_owner)
    violate(record, fmt::format("{} accepts a write from user {}, whose data is owned by the {} system", group,
                                stores_.user_of(entity), is_new ? "new" : "old"));
}

void BothSidesAgree::on_batch(const RecordBatch& batch) {
  const RoutedStores& stores = sides_.stores();
  for (const Record& record : batch.records) {
    if (record.kind == RecordKind::fault_began || record.kind == RecordKind::fault_ended) follow_fault(record);
    follow_backfill(record);
    if (record.kind != RecordKind::event && record.kind != RecordKind::restarted) continue;
    const bool is_of_router = routers_.position(record.node).has_value();
    if (is_of_router || stores.place_of(record.node)) sides_.follow(record);
    if (!is_of_router) continue;
    if (const auto set = kRouteSet.in(record)) {
      auto& [epoch, stage] = stages_[stores.route_to(set->service)];
      if (set->epoch > epoch) std::tie(epoch, stage) = std::pair(set->epoch, set->stage);
    } else if (const auto backfill = kBackfilled.in(record)) {
      backfilled_[stores.route_to(backfill->service)] = record;
    } else if (const auto in_sync = kInSyncConfirmed.in(record);
               in_sync && in_sync->epoch >= stages_[stores.route_to(in_sync->service)].first) {
      compare(stores.route_to(in_sync->service), record, [&](std::int64_t entity) {
        const std::uint32_t user = audience_.hash_of(stores.user_of(entity));
        return is_among(user, in_sync->share_before) != is_among(user, in_sync->share_after);
      });
    }
  }
}

// Routes are backfilled in turn. After its bulk copy, if any, a backfill consists of the changes that are copied.
void BothSidesAgree::follow_backfill(const Record& record) {
  if (record.kind == RecordKind::started && routers_.position(record.node)) progress_ = record;
  if (record.kind != RecordKind::event) return;
  const bool is_batch = record.name == store::kPartCopied.id() || record.name == kBatchBackfilled.id();
  const bool is_change = record.name == kChangeCopied.id() || record.name == kChangeSkipped.id();
  if (!is_batch && !(is_change && !is_in_bulk_) && record.name != kBackfilled.id()) return;
  const auto batch = record.as<store::CopyProgress>();
  const NodeId target = is_batch    ? batch.target
                        : is_change ? record.as<EntityChange>().target
                                    : kBackfilled.of(record).service;
  if (sides_.stores().place_of(target) != backfilled_.size() + 1) return;
  if (is_batch && faults_.empty() && latest_.time <= progress_.time)
    backfill_.batch_time = std::max(backfill_.batch_time, record.time - progress_.time);
  if (!is_change) is_in_bulk_ = is_batch ? batch.copied < batch.total : backfill_.has_bulk;
  progress_ = record;
}

// An order has no end.
void BothSidesAgree::follow_fault(const Record& record) {
  latest_ = record;
  const FaultVerb* verb = find_general_verb(record.as<records::Fault>().verb);
  if (verb == nullptr || !verb->lasting) return;
  int& going_on = faults_[record.name];
  going_on += record.kind == RecordKind::fault_began ? 1 : -1;
  if (going_on <= 0) faults_.erase(record.name);
}

void BothSidesAgree::on_finish(Instant end) {
  constexpr Duration kQuiet = Duration::seconds(10);
  if (!faults_.empty() || end - latest_.time < kQuiet) return;
  if (const Instant since = std::max(progress_.time, latest_.time);
      backfilled_.size() < sides_.stores().routes() && end - since >= kQuiet + backfill_.batch_time * 2) {
    Record last = progress_;
    last.time = end;
    exercise();
    violate(last, fmt::format("the backfill of {} has copied nothing for {}, although no fault is active",
                              sides_.stores().group(backfilled_.size() + 1), to_text(end - since)));
  }
  // A change capture may hold a route's changes until its backfill has ended.
  for (const auto& [route, ended] : backfilled_) {
    Record last = latest_.id != RecordId{} ? latest_ : ended;
    last.time = end;
    if (stages_[route].second != Stage::retired && end - ended.time >= kQuiet)
      compare(route, last, [&](std::int64_t entity) { return end - sides_.changed(entity) >= kQuiet; });
  }
}

template <class IsWanted>
void BothSidesAgree::compare(std::size_t route, const Record& at, const IsWanted& is_wanted) {
  for (const std::int64_t entity : sides_.entities(route)) {
    if (!is_wanted(entity)) continue;
    exercise();
    if (!sides_.differ(entity)) continue;
    const RoutedStores& stores = sides_.stores();
    return violate(at, fmt::format("{} and {} hold different data for user {}", stores.group(0),
                                   stores.group(route + 1), stores.user_of(entity)));
  }
}

}  // namespace orrery::strangler
