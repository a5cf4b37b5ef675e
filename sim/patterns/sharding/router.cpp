#include "patterns/sharding/router.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "parts/calls/call_events.h"
#include "parts/data/journal.h"
#include "parts/kit/client_records.h"
#include "parts/kit/node_kind.h"
#include "parts/kit/store_operations.h"
#include "parts/server/worker_pool.h"
#include "parts/sharding/sharding_events.h"
#include "patterns/sharding/directory.h"
#include "patterns/sharding/shard_fence.h"

namespace orrery {

using namespace sharding;

namespace {

constexpr Name kRefresh{"refresh_map"}, kAnew{"count_anew"};
constexpr Duration kAskFirst = Duration::milliseconds(50), kAnewAfter = Duration::milliseconds(2);
constexpr Duration kAskOnFailure = Duration::seconds(1);  // so often at most

}  // namespace

const Parameters ShardRouter::parameters{
    {"directory", ParameterType::group_name, "", "shard-directory",
     "Name of the shard-directory group, which records the shard that owns each key"},
    {"refresh", ParameterType::duration, "none", "1ms..8760h",
     "Interval at which the router reloads its map of which shard owns each key. If unset, the router updates the map "
     "only after redirects and failed calls, or as `topology_refresh` says",
     against(harms::kRequests, "1s",
             "none: does not poll the map[, so it relies on redirects]|reloads the map every {0}")},
    {"topology_refresh", ParameterType::section, "none", "",
     "Makes the router act as a Redis Cluster client such as Lettuce. It follows each redirect but remembers none, and "
     "keeps calling a failed master until it reloads the topology from the Redis nodes: at the interval `refresh`, or "
     "on a trigger. Requires shards with `hand_over: redis`"},
    {"topology_refresh.triggers", ParameterType::text, "none", "",
     "Events that start a refresh, such as [moved, ask, failure]: a MOVED redirect, an ASK redirect or a failed "
     "attempt (Lettuce: adaptive refresh triggers, none by default in version 6)"},
    {"topology_refresh.timeout", ParameterType::duration, "30s", "1ms..24h",
     "Time after a triggered refresh during which further triggers are ignored (Lettuce: "
     "adaptiveRefreshTriggersTimeout)"},
};
const std::vector<Field> ShardRouter::fields{kMapEpoch, calls::kBreaker, calls::kProbesPermitted, calls::kProbesDone,
                                             calls::kProbesFailed};
const std::vector<DomainEvent> ShardRouter::events =
    calls::events_with({kCounted, kTopologyRefreshed, service::kErrorAnswered});
const std::vector<std::string_view> ShardRouter::orders = calls::orders_with({});

std::unique_ptr<Node> ShardRouter::make(const ParameterValues& values) { return std::make_unique<ShardRouter>(values); }

std::string ShardRouter::contradiction(const ParameterValues& values) {
  if (values.calls().size() != 1)
    return fmt::format(
        "a shard-router must call exactly one group of shards, found {}: use calls: {{ GROUP: {{ timeout: ... }} }}",
        values.calls().empty() ? "none" : fmt::format("{}", values.calls().size()));
  if (values.calls().front().policies.integer("times") != 1)
    return "a shard-router forwards each request once: remove 'times'";
  return values.has("topology_refresh") ? TopologyRefresh::contradiction(values) : std::string();
}

std::string ShardRouter::misfit(const GroupSpec& group) {
  const GroupSpec& directory = *system_of(group.values).linked(group.values, "directory");
  const std::string& shards = directory.values.word("shards");
  if (group.values.calls().front().target != shards)
    return fmt::format("calls: '{}' places keys on '{}', not on '{}': call that group, or name another directory",
                       directory.name, shards, group.values.calls().front().target);
  const GroupSpec& called = *system_of(group.values).find(shards);
  if (group.values.has("topology_refresh") &&
      !(called.kind->name == "shard" && called.values.word("hand_over") == "redis"))
    return fmt::format("topology_refresh: '{}' is not a Redis Cluster: it requires shards with hand_over: redis",
                       shards);
  return {};
}

ShardRouter::ShardRouter(const ParameterValues& values)
    : values_(values),
      directory_name_(values_.word("directory")),
      refresh_(values_.has("refresh") ? values_.duration("refresh") : Duration()),
      calls_shards_(stores_shards(system_of(values).find(values.calls().front().target))),
      callers_(values_.calls(), *this) {
  if (values.has("topology_refresh")) topology_.emplace(values);
}

void ShardRouter::on_start(Context& ctx) {
  directory_ = ctx.group(directory_name_).front();
  first_shard_ = ctx.group(values_.calls().front().target).front();
  callers_.start(ctx);
  ask_for_map(ctx);
}

void ShardRouter::on_message(Context& ctx, const Envelope& envelope) {
  if (server_.on_message(ctx, envelope, [&](const ServiceCall& call) { on_call(ctx, envelope.from(), call); })) return;
  if (callers_.on_message(ctx, envelope)) return;
  if (const auto* owners = envelope.as<SlotOwners>()) return on_owners(*owners);
  match(envelope, [&](const MapTold& told) {
    if (!told.is_of_use_after(heard_to_)) return;
    keyspace_ = told.keyspace;
    heard_to_ = std::max(heard_to_, told.epoch);
    if (map_.is_empty() || (told.is_whole() && std::exchange(has_believed_, false))) map_ = *told.map;
    told.for_each([&](const ShardMap::Entry& entry) { map_.learn(entry); });
    if (!has_believed_ && map_.epoch() == told.epoch) map_ = *told.map;
    ctx.expose(kMapEpoch, map_.epoch());
    for (const std::uint32_t slot : std::exchange(unrouted_, {})) ask(ctx, slot);
  });
}

void ShardRouter::on_timer(Context& ctx, TimerId timer) {
  if (timer == ask_timer_ && topology_ && !map_.is_empty()) {
    if (refresh_ > Duration()) ask_timer_ = ctx.set_timer(kRefresh, refresh_);
    return refresh_topology(ctx);
  }
  if (timer == ask_timer_) return ask_for_map(ctx);
  if (timer == anew_timer_) {
    for (const std::uint32_t slot : std::exchange(outdated_, {})) ask(ctx, slot);
    return;
  }
  callers_.on_timer(ctx, timer);
}

void ShardRouter::ask_for_map(Context& ctx) {
  asked_ = ctx.clock();
  ctx.send(directory_, AskMap{heard_to_});
  if (map_.is_empty())
    ctx.reset_timer(ask_timer_, kRefresh, kAskFirst);
  else if (refresh_ > Duration() && !topology_)
    ctx.reset_timer(ask_timer_, kRefresh, refresh_);
}

void ShardRouter::refresh_topology(Context& ctx) {
  ctx.record(kTopologyRefreshed);
  for (const NodeId node : ctx.group(values_.calls().front().target)) ctx.send(node, AskSlotOwners{});
}

void ShardRouter::on_owners(const SlotOwners& owners) {
  if (!topology_ || map_.is_empty() || !topology_->accepts(owners.epoch)) return;
  for (std::int64_t slot = 0; slot < std::ssize(owners.masters); ++slot) {
    const NodeId master = owners.masters[static_cast<std::size_t>(slot)];
    const NodeId shard = keyspace_.shard_of(master, first_shard_);
    leaders_[shard] = master;
    if (map_.owner(keyspace_.piece(slot).from) == shard) continue;
    map_.believe(keyspace_.piece(slot), shard);
    has_believed_ = true;
  }
}

void ShardRouter::on_call(Context& ctx, NodeId from, const ServiceCall& call) {
  ask(ctx, waiting_.add({.from = from, .call = call, .until = call.from.awaited_until}));
}

bool ShardRouter::is_divided(const Waiting& waiting) const {
  const Name what = waiting.call.operation.what;
  return what == store_operations::kGetMany || what == store_operations::kCount ||
         (what == kRaise && calls_shards_ && !waiting.is_fenced);
}

void ShardRouter::ask(Context& ctx, std::uint32_t slot) {
  Waiting& waiting = waiting_[slot];
  const ServiceCall call = waiting.call;
  // A shard redirects a request that is not its own; a stateless instance would serve it.
  if (map_.is_empty() && !calls_shards_) return unrouted_.push_back(slot);
  const Duration left = time_until(waiting.until, ctx.clock()), deadline = call.deadline_left(ctx.clock());
  CallRequest made{call.origin, call.idempotency_key, call.operation, call.size, left, deadline};
  if (!is_divided(waiting)) return callers_[0].call(ctx, made, slot);
  if (map_.is_empty()) return begin_anew(ctx, slot);
  const std::vector<Operation> parts = parts_of(call.operation);
  if (parts.empty()) return server_.respond(ctx, waiting_.take(slot).from, {call.from});
  waiting.calls = static_cast<std::int64_t>(parts.size());
  waiting.sum = 0;
  waiting.is_outdated = false;
  for (std::size_t i = 0; i < parts.size(); ++i) {
    const bool is_whole = parts.size() == 1 && call.operation.what != kRaise;
    made.idempotency_key =
        is_whole ? call.idempotency_key : idempotency_key(call.idempotency_key, static_cast<std::int64_t>(i));
    made.operation = parts[i];
    callers_[0].call(ctx, made, slot);
  }
}

std::vector<Operation> ShardRouter::parts_of(const Operation& operation) const {
  std::vector<Operation> parts;
  if (operation.what == store_operations::kGetMany) {
    std::map<std::int64_t, std::vector<std::int64_t>> keys;
    for (std::int64_t key = operation.key; key < operation.key + operation.value; ++key)
      keys[map_.at(keyspace_.position(key)).range.from].push_back(key);
    for (auto& [from, together] : keys) {
      Operation part{operation.what, together.front(), static_cast<std::int64_t>(together.size())};
      part.body = StoredValue::of(std::move(together));
      parts.push_back(std::move(part));
    }
  } else {
    std::map<NodeId, std::vector<ShardMap::Range>> ranges;
    for (const ShardMap::Entry& entry : map_.entries()) ranges[entry.owner].push_back(entry.range);
    for (auto& [shard, owned] : ranges) {
      Operation part{operation.what, operation.key, static_cast<std::int64_t>(index(shard))};
      if (operation.what == kRaise) {
        part.what = kFenceShard;
        part.body = StoredValue::of(ShardFence{{operation.key, operation.value}, std::move(owned)});
      } else {
        part.body = StoredValue::of(std::move(owned));
      }
      parts.push_back(std::move(part));
    }
  }
  return parts;
}

void ShardRouter::on_call_end(Context& ctx, std::uint64_t ticket, const CallEnd& end) {
  const auto slot = static_cast<std::uint32_t>(ticket);
  if (is_divided(waiting_[slot])) return on_part_end(ctx, slot, end);
  const Waiting over = waiting_.take(slot);
  server_.respond(ctx, over.from, over.call.from, over.call.operation, end);
}

void ShardRouter::on_part_end(Context& ctx, std::uint32_t slot, const CallEnd& end) {
  Waiting& waiting = waiting_[slot];
  const bool is_fence = waiting.call.operation.what == kRaise;
  // A fallback is no proof that a shard has the fence.
  waiting.is_ok = waiting.is_ok && end.is_ok && (end.is_full || !is_fence);
  waiting.is_outdated = waiting.is_outdated || end.is_conflict();
  waiting.sum += end.result.value;
  if (is_fence && waiting.is_ok && end.answered_by != kNoNode) {
    const std::size_t shard =
        (index(end.answered_by) - index(first_shard_)) / static_cast<std::size_t>(keyspace_.replicas);
    waiting.feed_ends.resize(std::max(waiting.feed_ends.size(), shard + 1));
    waiting.feed_ends[shard] = end.result.value;
  }
  if (--waiting.calls > 0) return;
  if (waiting.is_outdated && ctx.clock() < waiting.until) {
    waiting.is_ok = true;
    return begin_anew(ctx, slot);
  }
  if (is_fence && waiting.is_ok) {
    waiting.is_fenced = true;
    waiting.call.operation.body = StoredValue::of(std::move(waiting.feed_ends));
    return ask(ctx, slot);
  }
  const Waiting over = waiting_.take(slot);
  if (over.call.operation.what == store_operations::kCount && over.is_ok)
    ctx.record(kCounted, {.caller = over.from, .operation = over.call.origin.operation, .count = over.sum});
  const Result result(over.is_ok ? AnswerStatus::ok : AnswerStatus::failed, over.sum);
  server_.respond(ctx, over.from, {over.call.from, result, end.is_full || !end.is_ok, end.may_have_effect || is_fence});
}

// By a newer map, if there is one by then.
void ShardRouter::begin_anew(Context& ctx, std::uint32_t slot) {
  outdated_.push_back(slot);
  if (outdated_.size() > 1) return;
  ask_for_map(ctx);
  anew_timer_ = ctx.set_timer(kAnew, kAnewAfter);
}

NodeId ShardRouter::route(const CallRequest& request) {
  if (map_.is_empty()) return kNoNode;
  const Operation& operation = request.operation;
  const bool names_shard = operation.what == store_operations::kCount || operation.what == kFenceShard;
  const NodeId shard =
      names_shard ? NodeId{static_cast<std::uint32_t>(operation.value)} : map_.owner(keyspace_.position(operation.key));
  const auto leader = leaders_.find(shard);
  return leader == leaders_.end() ? shard : leader->second;
}

void ShardRouter::on_redirect(Context& ctx, const CallRequest& request, NodeId asked, const Redirect& redirect) {
  if (redirect.node == kNoNode || map_.is_empty()) return ask_for_map(ctx);
  if (topology_) {
    const std::string_view trigger = redirect.is_lasting ? TopologyRefresh::kMoved : TopologyRefresh::kAsk;
    if (topology_->is_triggered(trigger, ctx.clock())) refresh_topology(ctx);
    return;
  }
  const std::int64_t position = keyspace_.position(request.operation.key);
  const NodeId shard = keyspace_.shard_of(redirect.node, first_shard_);
  if (redirect.node != shard || leaders_.contains(shard)) leaders_[shard] = redirect.node;
  // A follower that names its leader says nothing of who has the key, and its epoch is a term.
  if (shard == keyspace_.shard_of(asked, first_shard_)) return;
  if (!redirect.is_lasting || shard == map_.owner(position)) return;
  const ShardMap::Range range = map_.at(position).range;
  if (redirect.epoch == 0) {
    map_.believe(range, shard);
    has_believed_ = true;
  } else if (keyspace_.range_max > 0) {
    ask_for_map(ctx);  // a part of the range may be elsewhere
  } else {
    map_.learn({range, shard, kNoNode, redirect.epoch});
  }
  ctx.expose(kMapEpoch, map_.epoch());
}

// The shard may be gone, or its next node may lead by now.
void ShardRouter::on_failed_try(Context& ctx, const CallRequest&, NodeId instance) {
  if (topology_) {
    if (!map_.is_empty() && topology_->is_triggered(TopologyRefresh::kFailure, ctx.clock())) refresh_topology(ctx);
    return;
  }
  if (ctx.clock() - asked_ >= kAskOnFailure) {
    if (has_believed_) heard_to_ = 0;  // only the whole map puts a wrong MOVED right
    ask_for_map(ctx);
  }
  if (keyspace_.replicas == 1) return;
  const NodeId shard = keyspace_.shard_of(instance, first_shard_);
  const auto known = leaders_.find(shard);
  if ((known == leaders_.end() ? shard : known->second) != instance) return;
  const auto next = (index(instance) - index(shard) + 1) % static_cast<std::uint32_t>(keyspace_.replicas);
  leaders_[shard] = NodeId{index(shard) + next};
}

bool ShardRouter::audit(Context&, Audit& audit) {
  waiting_.for_each_acquired([&](const Waiting& waiting) { audit.carries(waiting.call.origin); });
  return true;
}

}  // namespace orrery
