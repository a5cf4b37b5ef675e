// How nodes join and leave a store without a leader, and repair what copies have missed.
#include <algorithm>
#include <utility>

#include "parts/data/shard_map.h"
#include "parts/sharding/leaderless/quorum_store.h"

namespace orrery {

using namespace quorum;

namespace {
constexpr Name kRing{"quorum-ring"}, kRingOrders{"quorum-orders"}, kWantsToJoin{"quorum-wants-to-join"},
    kRingAgain{"quorum-ring-again"};
constexpr Bytes kRingSize = 64, kRingOrdersSize = 48, kWantsToJoinSize = 1;  // on the disk
constexpr Duration kAgain = Duration::milliseconds(200);
constexpr Duration kBatchPatienceMin = Duration::seconds(1), kBatchPatienceMax = Duration::seconds(60);

bool is_among(const std::vector<NodeId>& nodes, NodeId node) {
  return std::find(nodes.begin(), nodes.end(), node) != nodes.end();
}
}  // namespace

void QuorumStore::recall_ring(Context& ctx) {
  const auto all = ctx.peers();
  const std::size_t members = initial_members_ == 0 ? all.size() : static_cast<std::size_t>(initial_members_);
  QuorumRing ring;
  ring.members.assign(all.begin(), all.begin() + static_cast<std::ptrdiff_t>(std::min(members, all.size())));
  if (const QuorumRing* kept = ctx.storage().read<QuorumRing>(kRing)) ring = *kept;
  adopt(ctx, ring);
  // The node that changes the ring begins its step anew.
  if (ring_.changes == ctx.self()) tell(ctx);
  if (const auto* orders = ctx.storage().read<std::map<NodeId, bool>>(kRingOrders)) orders_ = *orders;
  pass_orders_on(ctx);
  if (const bool* wants = ctx.storage().read<bool>(kWantsToJoin)) {
    wants_ = *wants;
    ask_again(ctx);
  }
}

void QuorumStore::adopt(Context& ctx, const QuorumRing& ring) {
  if (ring.members != ring_.members) now_ = ring.members == ring_.next ? next_ : TokenRing(ring.members);
  if (ring.next != ring_.next) next_ = TokenRing(ring.next);
  ring_ = ring;
  last_older_ = last_number_;
  older_open_ = open_;
  is_copying_ = false;
  unheard_.clear();
  streams_.clear();
  for (const NodeId node : ring_.next)
    if (node != ctx.self()) streams_[node] = {};
  ctx.expose(quorum::kRingShare, (ring_.reads_next ? next_ : now_).percent_of(ctx.self()));
}

void QuorumStore::keep_ring(Context& ctx, const QuorumRing& ring) {
  adopt(ctx, ring);
  ctx.storage().write(kRing, ring_, kRingSize);
  disk_.wrote();
  disk_.begin_sync(ctx);
}

void QuorumStore::on_order(Context& ctx, const Order& order) {
  const bool joins = order.what == sharding::kAddShard;
  // While the ring changes, or is about to, only the node concerned can judge the command.
  if (ring_.next.empty() && orders_.empty() && !wants_) {
    if (is_among(ring_.members, order.peer) == joins)
      return ctx.reject_order(joins ? "the node is already in the ring" : "the node is not in the ring");
    if (!joins && ring_.members.size() == 1) return ctx.reject_order("the last node cannot leave the ring");
  }
  orders_[order.peer] = joins;
  keep_orders(ctx);
  pass_orders_on(ctx);
}

void QuorumStore::keep_orders(Context& ctx) {
  ctx.storage().write(kRingOrders, orders_, kRingOrdersSize);
  disk_.wrote();
  disk_.begin_sync(ctx);
}

void QuorumStore::pass_orders_on(Context& ctx) {
  for (const auto& [node, joins] : orders_) ctx.send(node, AskChange{joins});
  if (!orders_.empty()) ctx.reset_timer(order_timer_, kRingAgain, kAgain);
}

void QuorumStore::on_asked(Context& ctx, NodeId from, const AskChange& asked) {
  const bool is_news = std::exchange(wants_, asked.joins) != asked.joins;
  ctx.storage().write(kWantsToJoin, asked.joins, kWantsToJoinSize);
  disk_.wrote();
  say_when_durable(ctx, {from, ChangeTaken{asked.joins}});
  if (is_news) ask_again(ctx);
}

// One node at a time.
void QuorumStore::change(Context& ctx) {
  const NodeId self = ctx.self();
  const auto place = std::lower_bound(ring_.members.begin(), ring_.members.end(), self);
  const bool is_member = place != ring_.members.end() && *place == self;
  const bool joins = *wants_;
  if (is_member == joins || (!joins && ring_.members.size() == 1)) return wants_.reset();
  QuorumRing ring = ring_;
  ring.next = ring_.members;
  const auto at = ring.next.begin() + (place - ring_.members.begin());
  if (joins)
    ring.next.insert(at, self);
  else
    ring.next.erase(at);
  ring.changes = self;
  begin_step(ctx, std::move(ring));
}

void QuorumStore::begin_step(Context& ctx, QuorumRing ring) {
  ++ring.epoch;
  keep_ring(ctx, ring);
  tell(ctx);
}

void QuorumStore::tell(Context& ctx) {
  unheard_.insert(ctx.peers().begin(), ctx.peers().end());
  ask_again(ctx);
}

// Two changes that began at once have the same epoch. Neither gets past its first step without the other's node.
void QuorumStore::on_told(Context& ctx, NodeId from, const QuorumRing& ring) {
  const auto is_newer = [](const QuorumRing& a, const QuorumRing& b) {
    return std::pair(a.epoch, b.changes) > std::pair(b.epoch, a.changes);
  };
  if (is_newer(ring_, ring)) return say_when_durable(ctx, {from, RingTold{ring_}});
  if (is_newer(ring, ring_)) {
    keep_ring(ctx, ring);
    if (ring_.changes == ctx.self()) tell(ctx);  // it has lost its disk
  }
  say_heard(ctx);
}

// A write of the former ring goes to the former owners alone: it must have ended before their rows are copied.
void QuorumStore::say_heard(Context& ctx) {
  if (ring_.changes != kNoNode && (older_open_ == 0 || !waits_for_older_requests()))
    say_when_durable(ctx, {ring_.changes, RingHeard{ring_.epoch}});
}

void QuorumStore::ask_again(Context& ctx) {
  if (wants_ || !unheard_.empty()) ctx.reset_timer(ring_timer_, kRingAgain, kAgain);
  if (wants_ && ring_.next.empty() && unheard_.empty()) return change(ctx);
  for (const NodeId node : unheard_) {
    if (is_copying_)
      ctx.send(node, AskRows{ring_.epoch});
    else
      say_when_durable(ctx, {node, RingTold{ring_}});
  }
}

// Everybody has heard, or everybody's rows are where they are to be: the next step.
void QuorumStore::on_heard(Context& ctx, NodeId from, const RingHeard& heard) {
  if (heard.epoch != ring_.epoch || heard.has_copied != is_copying_ || unheard_.erase(from) == 0) return;
  if (!unheard_.empty() || ring_.next.empty()) return;
  QuorumRing ring = ring_;
  if (is_copying_) {
    ring.reads_next = true;
    record_changing_arcs(ctx, sharding::kPlaced);
  } else if (ring_.reads_next) {
    ring.members = std::exchange(ring.next, {});
    ring.reads_next = false;
    ctx.record(quorum::kChanged, kNoNode, static_cast<std::int64_t>(ring.members.size()),
               is_among(ring.members, ctx.self()) ? 1 : 0);
  } else {
    is_copying_ = true;
    ctx.record(is_among(ring_.next, ctx.self()) ? quorum::kJoins : quorum::kLeaves, kNoNode, ring_.epoch);
    record_changing_arcs(ctx, sharding::kMoveOrdered);
    return tell(ctx);
  }
  begin_step(ctx, std::move(ring));
}

void QuorumStore::record_changing_arcs(Context& ctx, const DomainEvent& event) const {
  for (const ShardMap::Entry& arc : now_.changing_arcs(next_, ctx.self()))
    ctx.record(event, arc.owner, arc.range.from, arc.range.to, ring_.epoch + 1);
}

// Asked again and again while rows are copied. A batch may take long on a full link: it is sent again ever more rarely.
void QuorumStore::copy_rows(Context& ctx, NodeId from, std::int64_t epoch) {
  if (epoch != ring_.epoch) return say_when_durable(ctx, {from, RingTold{ring_}});
  rows_.purge(ctx.wall_clock());
  for (auto open = streams_.begin(); open != streams_.end();) {
    Stream& stream = open->second;
    const bool is_due = ctx.clock() - stream.sent >= stream.patience;
    if (is_due) stream.patience = std::clamp(stream.patience * 2, kBatchPatienceMin, kBatchPatienceMax);
    open = is_due && !send_batch(ctx, open->first, stream) ? streams_.erase(open) : std::next(open);
  }
  if (streams_.empty()) ctx.send(ring_.changes, RingHeard{epoch, true});
}

// The batch that was on its way is lost for sure.
void QuorumStore::on_reset(Context&, NodeId peer) {
  if (const auto stream = streams_.find(peer); stream != streams_.end()) stream->second.patience = {};
}

// False where no row is left that the node gains.
bool QuorumStore::send_batch(Context& ctx, NodeId to, Stream& stream) {
  std::vector<QuorumWrite> batch;
  auto next = stream.taken_to ? rows_.all().upper_bound(*stream.taken_to) : rows_.all().begin();
  for (; next != rows_.all().end() && value_size_ * static_cast<Bytes>(batch.size()) < kStreamBatch; ++next) {
    const auto& [key, row] = *next;
    if (is_among(next_.owners(key, copies_), to) && !is_among(now_.owners(key, copies_), to))
      batch.push_back(row.as_write(key));
  }
  if (batch.empty()) return false;
  stream.sent = ctx.clock();
  send_rows(ctx, to, ring_.epoch, std::move(batch));
  return true;
}

void QuorumStore::on_rows_taken(Context& ctx, NodeId from, const RowsTaken& taken) {
  const auto stream = streams_.find(from);
  if (taken.epoch != ring_.epoch || stream == streams_.end() || taken.last_key <= stream->second.taken_to) return;
  stream->second.taken_to = taken.last_key;
  if (!send_batch(ctx, from, stream->second)) streams_.erase(stream);
  if (streams_.empty()) ctx.send(ring_.changes, RingHeard{taken.epoch, true});
}

void QuorumStore::send_rows(Context& ctx, NodeId to, std::int64_t epoch, std::vector<QuorumWrite> rows) const {
  const Bytes size = kDefaultWireSize + value_size_ * static_cast<Bytes>(rows.size());
  ctx.send(to, QuorumRows{epoch, std::make_shared<const std::vector<QuorumWrite>>(std::move(rows)), size});
}

void QuorumStore::plan_repair(Context& ctx) {
  if (repair_every_ > Duration()) repair_timer_ = ctx.set_timer(kRepair, repair_every_);
}

void QuorumStore::repair(Context& ctx) {
  plan_repair(ctx);
  rows_.purge(ctx.wall_clock());
  std::map<NodeId, std::vector<QuorumWrite>> shared;
  for (const auto& [key, row] : rows_.all())
    for (const NodeId owner : now_.owners(key, copies_))
      if (owner != ctx.self()) shared[owner].push_back(row.as_write(key));
  for (auto& [node, rows] : shared) send_rows(ctx, node, 0, std::move(rows));
}

void QuorumStore::take_rows(Context& ctx, NodeId from, const std::vector<QuorumWrite>& rows) {
  std::int64_t returned = 0;
  for (const QuorumWrite& row : rows) {
    returned += rows_.resurrects(row) ? 1 : 0;
    keep(ctx, row);
  }
  if (returned > 0) ctx.record(quorum::kReturned, from, returned);
}

}  // namespace orrery
