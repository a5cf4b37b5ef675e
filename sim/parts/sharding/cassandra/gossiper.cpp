#include "parts/sharding/cassandra/gossiper.h"

#include <algorithm>
#include <numbers>
#include <utility>

namespace orrery::cassandra {

namespace {

constexpr Name kPeersCell{"cassandra-peers"}, kGossipDraws{"gossip-targets"};
constexpr Duration kProbeAfter = Duration::seconds(5);
constexpr Duration kLocalPauseMax = Duration::seconds(5);

}  // namespace

// The failure detector's phi is the silence, in mean heartbeat intervals, divided by ln 10.
Gossiper::Gossiper(const ParameterValues& values, Replica& replica)
    : initial_members_(values.has("members") ? values.integer("members") : 0),
      down_after_(Duration::from_seconds(values.number("phi_convict_threshold") * std::numbers::ln10)),
      drop_joiner_after_(std::max(down_after_, values.duration("ring_delay"))),
      replica_(replica),
      replication_(Replication::read(values).value()) {}

void Gossiper::start(Context& ctx, bool is_restart) {
  nodes_ = ctx.peers();
  std::vector<std::string_view> zones;
  zones.reserve(nodes_.size());
  for (const NodeId node : nodes_) zones.push_back(ctx.zone(node));
  replication_.locate(nodes_.front(), zones);

  states_.resize(nodes_.size());
  for (std::size_t i = 0; i < states_.size(); ++i)
    if (initial_members_ == 0 || std::cmp_less(i, initial_members_)) states_[i].status = RingStatus::normal;
  if (const auto* stored = ctx.storage().read<std::vector<EndpointState>>(kPeersCell)) states_ = *stored;
  states_[ctx.position()].generation = ctx.clock().nanoseconds() + 1;
  states_[ctx.position()].is_stopped = false;
  peers_.assign(nodes_.size(), {.heard = ctx.clock()});
  last_round_ = ctx.clock();
  rebuild_rings(ctx);
  if (!is_restart) return;
  // Gossiper.addSavedEndpoint: stored peers begin as dead.
  for (const NodeId node : nodes_)
    if (node != ctx.self()) peers_[position(node)].down_since = ctx.clock();
  broadcast(ctx, true);
}

void Gossiper::stop(Context& ctx) {
  states_[ctx.position()].is_stopped = true;
  broadcast(ctx, false);
}

bool Gossiper::on_round(Context& ctx) {
  const Duration since_last = ctx.clock() - std::exchange(last_round_, ctx.clock());
  // After a pause of its own a node cannot tell who else was silent.
  if (since_last > kLocalPauseMax)
    for (Peer& one : peers_) one.heard = ctx.clock();
  detect_failures(ctx);

  std::vector<NodeId> recent, down, targets;
  for (const NodeId node : nodes_)
    if (node != ctx.self())
      (!is_up(node) ? down : ctx.clock() - peer(node).heard > kProbeAfter ? targets : recent).push_back(node);
  for (const std::vector<NodeId>* choice : {&recent, &down})
    if (!choice->empty()) targets.push_back((*choice)[ctx.random(kGossipDraws).below(choice->size())]);
  const Gossip gossip = next_gossip(ctx, true);
  for (const NodeId node : targets) ctx.send(node, gossip);
  return since_last <= drop_joiner_after_;
}

void Gossiper::detect_failures(Context& ctx) {
  for (const NodeId node : nodes_) {
    if (node == ctx.self()) continue;
    const Duration silence = ctx.clock() - peer(node).heard;
    if (silence > down_after_) mark(ctx, node, false);
    if (silence <= drop_joiner_after_ || status(node) != RingStatus::joining) continue;
    peers_[position(node)].is_dropped = true;
    ctx.record(quorum::kJoinerDropped, {.endpoint = node});
    rebuild_rings(ctx);
  }
}

void Gossiper::mark(Context& ctx, NodeId node, bool is_alive) {
  if (is_up(node) == is_alive) return;
  peers_[position(node)].down_since = is_alive ? std::nullopt : std::optional(ctx.clock());
  ctx.record(is_alive ? quorum::kMarkedUp : quorum::kMarkedDown, {.endpoint = node});
}

// A node that lost its disk also learns its own status from the others.
void Gossiper::on_gossip(Context& ctx, NodeId from, const Gossip& gossip) {
  std::vector<EndpointState> view = gossip.views->first;
  for (const auto& [i, changed] : std::span(gossip.views->changes).first(gossip.changes)) view[i] = changed;
  bool has_ring_changed = false;
  for (std::size_t i = 0; i < states_.size(); ++i) {
    const EndpointState& news = view[i];
    EndpointState& known = states_[i];
    if (news.status_version > known.status_version) {
      known.status = news.status;
      known.status_version = news.status_version;
      has_ring_changed = true;
    }
    if (i == ctx.position() || news.heartbeat <= known.heartbeat) continue;
    const bool has_restarted = known.generation > 0 && news.generation > known.generation;
    known = {news.generation, news.heartbeat, news.is_stopped, known.status, known.status_version};
    peers_[i].heard = ctx.clock();
    if (std::exchange(peers_[i].is_dropped, false)) has_ring_changed = true;
    // Gossiper.markAlive: a peer that returns or restarts counts as dead until it answers.
    if (news.is_stopped || has_restarted) mark(ctx, nodes_[i], false);
    if (!news.is_stopped && !is_up(nodes_[i])) ctx.send(nodes_[i], GossipEcho{});
  }
  if (has_ring_changed) {
    persist(ctx);
    rebuild_rings(ctx);
  }
  if (gossip.wants_reply) ctx.send(from, next_gossip(ctx, false));
}

void Gossiper::on_echo(Context& ctx, NodeId from, const GossipEcho& echo) {
  if (!echo.is_reply) return ctx.send(from, GossipEcho{.is_reply = true});
  if (state(from).is_stopped) return;
  peers_[position(from)].heard = ctx.clock();
  mark(ctx, from, true);
}

void Gossiper::set_status(Context& ctx, RingStatus status) {
  EndpointState& own = states_[ctx.position()];
  own.status = status;
  ++own.status_version;
  persist(ctx);
  rebuild_rings(ctx);
  broadcast(ctx, false);
}

Gossip Gossiper::next_gossip(const Context& ctx, bool wants_reply) {
  std::int64_t& heartbeat = states_[ctx.position()].heartbeat;
  heartbeat = std::max(heartbeat + 1, ctx.clock().nanoseconds());
  if (views_ == nullptr || views_->changes.size() > states_.size()) {
    views_ = std::make_shared<ViewHistory>(ViewHistory{states_});
    told_ = states_;
  }
  for (std::size_t i = 0; i < states_.size(); ++i)
    if (told_[i] != states_[i]) views_->changes.emplace_back(i, told_[i] = states_[i]);
  return {views_, static_cast<std::uint32_t>(views_->changes.size()), wants_reply};
}

void Gossiper::broadcast(Context& ctx, bool wants_reply) {
  const Gossip gossip = next_gossip(ctx, wants_reply);
  for (const NodeId node : nodes_)
    if (node != ctx.self()) ctx.send(node, gossip);
}

void Gossiper::persist(Context& ctx) {
  ctx.storage().write(kPeersCell, states_, quorum::kRowSize);
  replica_.wrote(ctx);
  replica_.sync(ctx);
}

void Gossiper::rebuild_rings(Context& ctx) {
  std::vector<NodeId> members, next;
  for (const NodeId node : nodes_) {
    const RingStatus now = status(node);
    if (now == RingStatus::normal || now == RingStatus::leaving) members.push_back(node);
    if (now == RingStatus::normal || now == RingStatus::joining) next.push_back(node);
  }
  is_changing_ = members != next;
  ring_ = TokenRing(members);
  next_ring_ = is_changing_ ? TokenRing(next) : TokenRing();
  ctx.expose(quorum::kRingShare, ring_.percent_of(ctx.self()));
}

std::int64_t Gossiper::epoch() const {
  std::int64_t sum = 0;
  for (const EndpointState& one : states_) sum += one.status_version;
  return sum;
}

std::vector<NodeId> Gossiper::pending_replicas(std::uint64_t hash) const {
  if (!is_changing_) return {};
  const std::vector<NodeId> current = replicas(hash);
  std::vector<NodeId> pending = replication_.replicas(next_ring_, hash);
  std::erase_if(pending, [&](NodeId node) { return std::ranges::count(current, node) > 0; });
  return pending;
}

}  // namespace orrery::cassandra
