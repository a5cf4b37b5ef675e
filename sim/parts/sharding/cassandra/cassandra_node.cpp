#include "parts/sharding/cassandra/cassandra_node.h"

#include <map>
#include <utility>

#include "parts/data/journal.h"

namespace orrery {

using namespace cassandra;

namespace {
constexpr Name kGossipTimer{"gossip-round"}, kCommitLogTimer{"commitlog-sync"}, kHintTimer{"hint-dispatch"};
}  // namespace

CassandraNode::CassandraNode(const ParameterValues& values)
    : written_time_(values.distribution("time.written")),
      row_time_(values.distribution("time.row")),
      sync_period_(values.duration("commitlog_sync_period")),
      repair_every_(values.has("repair") ? values.duration("repair") : Duration()),
      replica_(values),
      gossiper_(values, replica_),
      hints_(values, gossiper_, replica_),
      coordinator_(values, replica_, gossiper_, hints_, sender_),
      movement_(values, gossiper_, replica_) {}

void CassandraNode::on_start(Context& ctx) {
  start(ctx, ctx.clock() > Instant::start());
  if (ctx.position() > 0) return;
  for (const ShardMap::Entry& arc : gossiper_.ring().arcs())
    ctx.record(sharding::kPlaced, {.owner = arc.owner, .start = arc.range.from, .end = arc.range.to});
}

void CassandraNode::start(Context& ctx, bool is_restart) {
  replica_.start(ctx);
  gossiper_.start(ctx, is_restart);
  hints_.start(ctx);
  coordinator_.start(ctx, is_restart);
  gossip_timer_ = ctx.set_timer(kGossipTimer, Gossiper::kInterval);
  sync_timer_ = ctx.set_timer(kCommitLogTimer, sync_period_);
  hint_timer_ = ctx.set_timer(kHintTimer, HintedHandoff::kDispatchInterval);
  if (repair_every_ > Duration()) repair_timer_ = ctx.set_timer(quorum::kRepair, repair_every_);
}

void CassandraNode::on_stop(Context& ctx) {
  gossiper_.stop(ctx);
  replica_.sync(ctx);
}

void CassandraNode::on_message(Context& ctx, const Envelope& envelope) {
  if (coordinator_.on_message(ctx, envelope) || movement_.on_message(ctx, envelope)) return;
  const NodeId from = envelope.from();
  match(
      envelope, [&](const QuorumWrite& write) { on_write(ctx, from, write); },
      [&](const QuorumRead& read) {
        const RowTable::Row row = replica_.rows(ctx).at(read.key);
        sender_.send(ctx, from, row_time_, QuorumRow{read.number, row.value, row.version, row.is_deletion});
      },
      [&](const Gossip& gossip) { gossiper_.on_gossip(ctx, from, gossip); },
      [&](const GossipEcho& echo) {
        gossiper_.on_echo(ctx, from, echo);
        coordinator_.retry_held(ctx);
      },
      [&](const HintBatch& batch) { on_hints(ctx, from, batch); },
      [&](const HintsApplied& applied) { hints_.on_applied(ctx, from, applied); },
      [&](const QuorumRows& rows) { replica_.apply(ctx, from, *rows.rows); });
}

void CassandraNode::on_write(Context& ctx, NodeId from, const QuorumWrite& write) {
  replica_.apply(ctx, from, {&write, 1});
  const QuorumWritten written{write.number, replica_.rows(ctx).at(write.key).version};
  replica_.when_committed(ctx,
                          [this, from, written](Context& now) { sender_.send(now, from, written_time_, written); });
}

void CassandraNode::on_hints(Context& ctx, NodeId from, const HintBatch& batch) {
  replica_.apply(ctx, from, batch.rows);
  const HintsApplied applied{batch.number, std::ssize(batch.rows)};
  replica_.when_committed(ctx, [from, applied](Context& now) { now.send(from, applied); });
}

void CassandraNode::on_timer(Context& ctx, TimerId timer) {
  if (timer == gossip_timer_) {
    gossip_timer_ = ctx.set_timer(kGossipTimer, Gossiper::kInterval);
    movement_.on_round(ctx, gossiper_.on_round(ctx));
    coordinator_.on_gossip_round(ctx);
  } else if (timer == sync_timer_) {
    sync_timer_ = ctx.set_timer(kCommitLogTimer, sync_period_);
    replica_.sync(ctx);
  } else if (timer == hint_timer_) {
    hint_timer_ = ctx.set_timer(kHintTimer, HintedHandoff::kDispatchInterval);
    hints_.dispatch(ctx);
  } else if (timer == repair_timer_) {
    repair_timer_ = ctx.set_timer(quorum::kRepair, repair_every_);
    repair(ctx);
  } else if (!coordinator_.on_timer(ctx, timer) && !movement_.on_timer(ctx, timer)) {
    sender_.on_timer(ctx, timer);
  }
}

// Sends whole rows instead of comparing Merkle trees.
void CassandraNode::repair(Context& ctx) {
  std::map<NodeId, std::vector<QuorumWrite>> shared;
  for (const auto& [key, row] : replica_.rows(ctx).all()) {
    const std::vector<NodeId> replicas = gossiper_.replicas(TokenRing::hash_of(key));
    if (std::ranges::count(replicas, ctx.self()) == 0) continue;
    for (const NodeId node : replicas)
      if (node != ctx.self() && gossiper_.is_up(node)) shared[node].push_back(row.as_write(key));
  }
  for (auto& [node, rows] : shared) {
    const Bytes size = kDefaultWireSize + replica_.size_of(rows.size());
    ctx.send(node, QuorumRows{std::make_shared<const std::vector<QuorumWrite>>(std::move(rows)), size});
  }
}

bool CassandraNode::audit(Context& ctx, Audit& audit) {
  replica_.audit(audit, [&](std::int64_t key) { return movement_.is_stranded(ctx, key); });
  hints_.audit(ctx, audit);
  coordinator_.audit(audit);
  return true;
}

}  // namespace orrery
