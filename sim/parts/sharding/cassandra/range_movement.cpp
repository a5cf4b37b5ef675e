#include "parts/sharding/cassandra/range_movement.h"

#include <algorithm>
#include <limits>
#include <set>
#include <utility>

#include "parts/sharding/sharding_events.h"

namespace orrery::cassandra {

using quorum::Setback;

namespace {

constexpr Name kRingDelayTimer{"ring-delay"}, kWantedCell{"wants-to-be-in-ring"};

bool is_in_ranges(const HashRanges& ranges, std::uint64_t hash) {
  const auto range = ranges.lower_bound(hash);
  return range != ranges.end() && range->second <= hash;
}

bool is_in_transition(RingStatus status) { return status == RingStatus::joining || status == RingStatus::leaving; }

}  // namespace

RangeMovement::RangeMovement(const ParameterValues& values, Gossiper& gossiper, Replica& replica)
    : ring_delay_(values.duration("ring_delay")),
      stream_timeout_(values.duration("streaming_keep_alive_period") * 2),
      is_strict_(values.boolean("consistent_range_movement")),
      bootstraps_(values.boolean("auto_bootstrap")),
      retries_(values.boolean("retry_ring_changes")),
      gossiper_(gossiper),
      replica_(replica) {}

void RangeMovement::on_order(Context& ctx, const Order& order) {
  const bool joins = order.what == sharding::kAddShard;
  if (!gossiper_.is_up(order.peer)) return ctx.reject_order("the node is down");
  if (!commands_.contains(order.peer)) {
    const RingStatus status = gossiper_.status(order.peer);
    if (status == (joins ? RingStatus::normal : RingStatus::outside))
      return ctx.reject_order(joins ? "the node is already in the ring" : "the node is not in the ring");
    if (status == (joins ? RingStatus::joining : RingStatus::leaving))
      return ctx.reject_order(joins ? "the node is already joining" : "the node is already leaving");
  }
  commands_[order.peer] = {joins, ctx.clock()};
  ctx.send(order.peer, AskChange{joins});
}

bool RangeMovement::on_message(Context& ctx, const Envelope& envelope) {
  const NodeId from = envelope.from();
  return match(
      envelope,
      [&](const AskChange& asked) {
        on_command(ctx, asked.joins);
        const auto confirm = [from, asked](Context& now) { now.send(from, ChangeTaken{asked.joins}); };
        if (!retries_) return confirm(ctx);
        ctx.storage().write(kWantedCell, asked.joins, 1);
        replica_.wrote(ctx);
        replica_.when_durable(ctx, confirm);
      },
      [&](const ChangeTaken& taken) {
        if (commands_.contains(from) && commands_.at(from).joins == taken.joins) commands_.erase(from);
      },
      [&](const StreamRequest& request) {
        if (goes_on(ctx, from, request.position)) send_batch(ctx, from, request.position);
      },
      [&](const StreamBatch& batch) {
        replica_.apply(ctx, from, batch.rows);
        replica_.when_durable(ctx, [this, from, position = batch.position](Context& now) {
          if (position.initiator != now.self() || goes_on(now, from, position)) now.send(from, StreamRequest{position});
        });
      });
}

void RangeMovement::on_command(Context& ctx, bool joins) {
  const RingStatus status = gossiper_.status(ctx.self());
  if (status == (joins ? RingStatus::outside : RingStatus::normal)) return announce(ctx, joins);
  if (status != (joins ? RingStatus::leaving : RingStatus::joining)) return;
  joins_ = !joins;
  abort(ctx, Setback::cancelled, kNoNode);
}

// StorageService.shouldBootstrap: the wait for ring_delay and the check for other changes are part of the bootstrap.
void RangeMovement::join_without_bootstrap(Context& ctx) {
  const TokenRing before = gossiper_.ring();
  gossiper_.set_status(ctx, RingStatus::normal);
  arcs_ = before.changing_arcs(gossiper_.ring(), ctx.self());
  ctx.record(quorum::kBootstrapSkipped);
  record_change(ctx);
}

bool RangeMovement::is_stranded(const Context& ctx, std::int64_t key) const {
  if (bootstraps_) return false;
  const std::uint64_t hash = TokenRing::hash_of(key);
  return std::ranges::count(gossiper_.replicas(hash), ctx.self()) == 0 &&
         std::ranges::count(gossiper_.pending_replicas(hash), ctx.self()) == 0;
}

void RangeMovement::announce(Context& ctx, bool joins) {
  joins_ = joins;
  if (joins && !bootstraps_) return join_without_bootstrap(ctx);
  if (const NodeId other = other_change(ctx, kNoNode); other != kNoNode)
    return abort(ctx, Setback::other_change, other);
  if (!joins && leaves_too_few(ctx)) return abort(ctx, Setback::too_few_nodes, kNoNode);
  phase_ = Phase::announced;
  ctx.record(quorum::kChangeAnnounced, {.is_joining = joins});
  gossiper_.set_status(ctx, joins ? RingStatus::joining : RingStatus::leaving);
  delay_timer_ = ctx.set_timer(kRingDelayTimer, ring_delay_);
}

// Another node that is joining or leaving, among those that precede `before` in the group (kNoNode: among all).
NodeId RangeMovement::other_change(const Context& ctx, NodeId before) const {
  if (joins_ && !is_strict_) return kNoNode;
  for (const NodeId node : ctx.peers()) {
    if (node == before) break;
    if (node != ctx.self() && is_in_transition(gossiper_.status(node))) return node;
  }
  return kNoNode;
}

bool RangeMovement::leaves_too_few(const Context& ctx) const {
  std::vector<NodeId> remaining;
  for (const NodeId node : ctx.peers())
    if (node != ctx.self() && gossiper_.status(node) == RingStatus::normal) remaining.push_back(node);
  const Replication& replication = gossiper_.replication();
  return remaining.empty() || !replication.is_met({replication.share_of(ctx.self())}, remaining);
}

bool RangeMovement::on_timer(Context& ctx, TimerId timer) {
  if (timer != delay_timer_) return false;
  // Of two changes that were announced at the same time, that of the earlier node goes on.
  if (const NodeId other = other_change(ctx, ctx.self()); other != kNoNode)
    abort(ctx, Setback::other_change, other);
  else
    start_streams(ctx);
  return true;
}

void RangeMovement::start_streams(Context& ctx) {
  auto plan = plan_streams(ctx);
  if (!plan) return abort(ctx, Setback::peer_down, plan.error());
  phase_ = Phase::streaming;
  session_ = ctx.clock().nanoseconds();
  arcs_ = gossiper_.ring().changing_arcs(gossiper_.next_ring(), ctx.self());
  ctx.record(joins_ ? quorum::kJoins : quorum::kLeaves, {.epoch = gossiper_.epoch()});
  record_arcs(ctx, sharding::kMoveOrdered);
  for (auto& [peer, ranges] : *plan) {
    streams_[peer] = {gossiper_.generation(peer), ctx.clock()};
    const StreamPosition start{ctx.self(), session_, std::make_shared<const HashRanges>(std::move(ranges))};
    if (joins_)
      ctx.send(peer, StreamRequest{start});
    else
      send_batch(ctx, peer, start);
  }
  if (streams_.empty()) finish(ctx);
}

// Between two adjacent tokens of either ring, all hashes have the same replicas.
tl::expected<RangeMovement::Plan, NodeId> RangeMovement::plan_streams(const Context& ctx) const {
  std::set<std::uint64_t> ends{std::numeric_limits<std::uint64_t>::max()};
  for (const TokenRing* ring : {&gossiper_.ring(), &gossiper_.next_ring()})
    for (const auto& [token, node] : ring->tokens()) ends.insert(token);
  Plan plan;
  std::uint64_t next = 0;
  for (const std::uint64_t last : ends) {
    const std::uint64_t first = std::exchange(next, last + 1);
    const std::vector<NodeId> pending = gossiper_.pending_replicas(last);
    if (joins_ && std::ranges::count(pending, ctx.self()) > 0) {
      const auto source = source_of(ctx, last);
      if (!source) return tl::unexpected(source.error());
      if (*source != kNoNode) plan[*source][last] = first;
    } else if (!joins_ && std::ranges::count(gossiper_.replicas(last), ctx.self()) > 0) {
      for (const NodeId heir : pending) {
        if (!gossiper_.is_up(heir)) return tl::unexpected(heir);
        plan[heir][last] = first;
      }
    }
  }
  return plan;
}

// One source for each range. Taking it from the replica that gives it up keeps every write on as many replicas as
// before. If no replica gives it up, or without consistent range movement, any live one will do, a local one first.
tl::expected<NodeId, NodeId> RangeMovement::source_of(const Context& ctx, std::uint64_t hash) const {
  const Replication& replication = gossiper_.replication();
  std::vector<NodeId> sources = gossiper_.replicas(hash);
  if (sources.empty()) return kNoNode;
  std::ranges::stable_partition(
      sources, [&](NodeId node) { return replication.datacenter_of(node) == replication.datacenter_of(ctx.self()); });
  if (is_strict_) {
    const std::vector<NodeId> next = replication.replicas(gossiper_.next_ring(), hash);
    const auto giver = std::ranges::find_if(sources, [&](NodeId node) { return std::ranges::count(next, node) == 0; });
    if (giver != sources.end()) sources = std::vector<NodeId>{*giver};
  }
  const auto live = std::ranges::find_if(sources, [&](NodeId node) { return gossiper_.is_up(node); });
  if (live == sources.end()) return tl::unexpected(sources.front());
  return *live;
}

void RangeMovement::send_batch(Context& ctx, NodeId to, const StreamPosition& position) {
  const auto& rows = replica_.rows(ctx).all();
  StreamBatch batch{position};
  auto next = position.last_key ? rows.upper_bound(*position.last_key) : rows.begin();
  for (; next != rows.end() && replica_.size_of(batch.rows.size()) < quorum::kStreamBatch; ++next) {
    batch.position.last_key = next->first;
    if (is_in_ranges(*position.ranges, TokenRing::hash_of(next->first)))
      batch.rows.push_back(next->second.as_write(next->first));
  }
  batch.position.is_complete = next == rows.end();
  batch.size += replica_.size_of(batch.rows.size());
  ctx.send(to, std::move(batch));
}

// Notes the progress of a stream. False if it is complete, or was given up.
bool RangeMovement::goes_on(Context& ctx, NodeId peer, const StreamPosition& position) {
  if (position.initiator != ctx.self()) return !position.is_complete;
  const auto stream = streams_.find(peer);
  if (position.session != session_ || stream == streams_.end()) return false;
  stream->second.active = ctx.clock();
  if (!position.is_complete) return true;
  streams_.erase(stream);
  if (streams_.empty()) finish(ctx);
  return false;
}

void RangeMovement::on_reset(Context& ctx, NodeId peer) {
  if (streams_.contains(peer)) abort(ctx, Setback::stream_broken, peer);
}

void RangeMovement::on_round(Context& ctx, bool was_heard) {
  std::erase_if(commands_, [&](const auto& command) {
    if (!gossiper_.is_up(command.first)) ctx.record(quorum::kCommandUndelivered, {.endpoint = command.first});
    return !gossiper_.is_up(command.first);
  });
  for (const auto& [node, command] : commands_)
    if (ctx.clock() - command.issued >= Gossiper::kInterval) ctx.send(node, AskChange{command.joins});

  const RingStatus status = gossiper_.status(ctx.self());
  if (phase_ == Phase::idle) {
    // After a restart, a join begins again and a leave is forgotten.
    if (status == RingStatus::joining) announce(ctx, true);
    if (status == RingStatus::leaving) gossiper_.set_status(ctx, RingStatus::normal);
    return retry(ctx);
  }
  if (joins_ && !was_heard) return abort(ctx, Setback::timed_out, kNoNode);
  for (const auto& [peer, stream] : streams_) {
    const bool has_restarted = stream.generation > 0 && gossiper_.generation(peer) > stream.generation;
    if (has_restarted) return abort(ctx, Setback::stream_broken, peer);
    if (ctx.clock() - stream.active > stream_timeout_) return abort(ctx, Setback::timed_out, peer);
  }
}

// Begins the latest command again, if it is not carried out and nothing is known to be in its way.
void RangeMovement::retry(Context& ctx) {
  const bool* joins = ctx.storage().read<bool>(kWantedCell);
  if (joins == nullptr || gossiper_.status(ctx.self()) != (*joins ? RingStatus::outside : RingStatus::normal)) return;
  const auto is_in_the_way = [&](NodeId node) {
    const RingStatus status = gossiper_.status(node);
    return is_in_transition(status) || (status == RingStatus::normal && !gossiper_.is_up(node));
  };
  if (std::ranges::none_of(ctx.peers(), is_in_the_way) && (*joins || !leaves_too_few(ctx))) announce(ctx, *joins);
}

void RangeMovement::finish(Context& ctx) {
  phase_ = Phase::idle;
  gossiper_.set_status(ctx, joins_ ? RingStatus::normal : RingStatus::outside);
  record_change(ctx);
}

void RangeMovement::record_change(Context& ctx) {
  record_arcs(ctx, sharding::kPlaced);
  arcs_.clear();
  ctx.record(quorum::kChanged,
             {.members = std::ssize(gossiper_.ring().tokens()) / TokenRing::kTokens, .is_member = joins_});
}

void RangeMovement::abort(Context& ctx, Setback why, NodeId culprit) {
  const auto& of_join = why == Setback::timed_out   ? quorum::kJoinTimedOut
                        : why == Setback::cancelled ? quorum::kJoinCancelled
                                                    : quorum::kJoinFailed;
  ctx.record(joins_ ? of_join : quorum::kLeaveFailed, {.culprit = culprit, .reason = why});
  record_arcs(ctx, sharding::kMoveCancelled);
  arcs_.clear();
  phase_ = Phase::idle;
  streams_.clear();
  ctx.cancel_timer(std::exchange(delay_timer_, TimerId{}));
  if (is_in_transition(gossiper_.status(ctx.self())))
    gossiper_.set_status(ctx, joins_ ? RingStatus::outside : RingStatus::normal);
}

void RangeMovement::record_arcs(Context& ctx, const EventOf<sharding::RangePlacement>& event) const {
  for (const ShardMap::Entry& arc : arcs_)
    ctx.record(event, {.owner = arc.owner, .start = arc.range.from, .end = arc.range.to, .epoch = gossiper_.epoch()});
}

}  // namespace orrery::cassandra
