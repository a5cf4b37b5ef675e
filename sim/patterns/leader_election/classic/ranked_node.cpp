#include "patterns/leader_election/classic/ranked_node.h"

#include <limits>

#include <fmt/format.h>

namespace orrery {

using namespace election;

namespace {

constexpr Name kLeaderSilent{"leader-silent"};  // a timer, and the random stream of its lengths
constexpr Name kLeaderBeat{"leader-heartbeat"};

}  // namespace

Parameters RankedNode::parameters_with(std::initializer_list<Parameter> own) {
  std::vector<Parameter> all{
      {"election_timeout", ParameterType::duration_range, "150ms..300ms", "1ms..1h",
       "Time without a heartbeat from the leader after which a node starts an election. Each timeout is drawn from "
       "this range",
       against(harms::kRequests, "<heartbeat*3>..<heartbeat*6>")},
      {"heartbeat", ParameterType::duration, "50ms", "100us..1h",
       "Interval at which the leader sends a heartbeat to every other node"},
      {"answer_timeout", ParameterType::duration, "50ms", "100us..1h",
       "Time that a node waits for the answer to an election message before it treats the receiver as failed. The "
       "algorithm assumes that no round trip takes longer"},
      {"transport", ParameterType::choice, "datagram", "stream|datagram",
       "Transport between the nodes: datagram can lose, duplicate and reorder messages, like UDP; stream retransmits, "
       "like TCP, so a message can arrive long after its timeout"},
      {"initiators", ParameterType::integer, "none", "0..1000000",
       "Number of nodes, counted from the first, that start an election when they first start. The others wait for "
       "`election_timeout`. If unset, all nodes start one"}};
  all.insert(all.end(), own);
  return Parameters(std::move(all));
}

std::string RankedNode::contradiction(const ParameterValues& values) {
  if (values.duration("heartbeat") < values.duration_range("election_timeout").low) return {};
  return fmt::format("heartbeat ({}) must be shorter than the low end of election_timeout ({})",
                     values.text("heartbeat"), values.text("election_timeout"));
}

RankedNode::RankedNode(const ParameterValues& values)
    : election_timeout_(values.duration_range("election_timeout")),
      heartbeat_(values.duration("heartbeat")),
      answer_timeout_(values.duration("answer_timeout")),
      initiators_(values.has("initiators") ? static_cast<std::size_t>(values.integer("initiators"))
                                           : std::numeric_limits<std::size_t>::max()),
      transport_(values.word("transport") == "stream" ? Transport::stream : Transport::datagram) {}

void RankedNode::on_start(Context& ctx) { boot(ctx, ctx.position() < initiators_); }

// A recovered node may have the highest id, so it always starts an election.
void RankedNode::on_restart(Context& ctx) { boot(ctx, true); }

void RankedNode::boot(Context& ctx, bool initiates) {
  self_ = {ctx.self(), choose_id(ctx)};
  ctx.expose(kElectionId, self_.id);
  ctx.expose(kKnownLeader, kNoNode);
  if (initiates) return start_election(ctx);
  ctx.expose(kCandidateRole, kFollower);
  await_leader(ctx);
}

// The heartbeat of a leader with a lower id is ignored, so the timeout eventually challenges that leader.
void RankedNode::on_message(Context& ctx, const Envelope& envelope) {
  const auto* heartbeat = envelope.as<LeaderHeartbeat>();
  if (heartbeat == nullptr || heartbeat->id < self_.id) return;
  if (heartbeat->id >= leader_.id || envelope.from() == leader_.node) follow(ctx, {envelope.from(), heartbeat->id});
}

void RankedNode::on_timer(Context& ctx, TimerId timer) {
  if (timer == election_timer_) start_election(ctx);
  if (timer == heartbeat_timer_) send_heartbeats(ctx);
}

void RankedNode::follow(Context& ctx, Contender leader) {
  if (leader.node != leader_.node) {
    if (is_leader()) ctx.record(kLeadershipYielded, {.higher_node = leader.node});
    ctx.expose(kCandidateRole, kFollower);
  }
  set_leader(ctx, leader);
  await_leader(ctx);
}

void RankedNode::become_candidate(Context& ctx) {
  if (is_leader()) return;
  ctx.expose(kCandidateRole, kCandidate);
  set_leader(ctx, {});
  ctx.cancel_timer(election_timer_);
  ctx.record(kElectionCalled);
}

void RankedNode::become_leader(Context& ctx, Victory victory) {
  if (is_leader()) return;
  ctx.expose(kCandidateRole, kLeader);
  set_leader(ctx, self_);
  ctx.record(kDeclaredLeader, {.victory = victory});
  ctx.cancel_timer(election_timer_);
  heartbeat_timer_ = ctx.set_timer(kLeaderBeat, heartbeat_);
}

void RankedNode::defer_to(Context& ctx, NodeId higher) {
  if (is_leader()) ctx.record(kLeadershipYielded, {.higher_node = higher});
  ctx.expose(kCandidateRole, kFollower);
  set_leader(ctx, {});
}

void RankedNode::await_leader(Context& ctx, Duration extra) {
  if (is_leader()) return;
  const std::int64_t timeout =
      ctx.random(kLeaderSilent).between(election_timeout_.low.nanoseconds(), election_timeout_.high.nanoseconds());
  ctx.reset_timer(election_timer_, kLeaderSilent, Duration::nanoseconds(timeout) + extra);
}

void RankedNode::set_leader(Context& ctx, Contender leader) {
  if (is_leader()) ctx.cancel_timer(heartbeat_timer_);
  leader_ = leader;
  ctx.expose(kKnownLeader, leader.node);
}

void RankedNode::send_heartbeats(Context& ctx) {
  const Context::Parcel heartbeat = ctx.pack(LeaderHeartbeat{self_.id});
  for (const NodeId peer : ctx.peers())
    if (peer != self_.node) ctx.send(peer, heartbeat, transport());
  heartbeat_timer_ = ctx.set_timer(kLeaderBeat, heartbeat_);
}

}  // namespace orrery
