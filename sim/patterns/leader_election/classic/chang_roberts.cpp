#include "patterns/leader_election/classic/chang_roberts.h"

#include <algorithm>
#include <utility>

namespace orrery {

using namespace election;

namespace {

constexpr Name kAckDue{"ring-ack-due"}, kIdDraws{"ring-id"};

NodeId ring_neighbour(const Context& ctx, std::size_t distance) {
  return ctx.peers()[(ctx.position() + distance) % ctx.peers().size()];
}

}  // namespace

const Parameters& ChangRoberts::parameters() {
  static const Parameters all = parameters_with(
      {{"ids", ParameterType::choice, "ascending", "ascending|descending|random",
        "Order of the ids in the direction in which messages travel. If all nodes start together, ascending needs the "
        "fewest messages and descending the most. random: a node draws a new id whenever it starts"}});
  return all;
}

std::int64_t ChangRoberts::choose_id(Context& ctx) {
  const std::int64_t count = std::ssize(ctx.peers()), number = RankedNode::choose_id(ctx);
  if (ids_ == "ascending") return number;
  if (ids_ == "descending") return count + 1 - number;
  return ctx.random(kIdDraws).between(0, 999'999) * count + number;
}

void ChangRoberts::on_message(Context& ctx, const Envelope& envelope) {
  const bool is_handled = match(
      envelope,
      [&](const RingElection& message) {
        ctx.send(envelope.from(), RingAck{message.number}, transport());
        if (is_new(message.highest)) on_election(ctx, message.highest);
      },
      [&](const RingElected& message) {
        ctx.send(envelope.from(), RingAck{message.number}, transport());
        if (is_new(message.leader)) on_elected(ctx, message.leader);
      },
      [&](const RingAck& ack) { on_ack(ctx, ack.number); });
  if (!is_handled) RankedNode::on_message(ctx, envelope);
}

void ChangRoberts::on_timer(Context& ctx, TimerId timer) {
  const auto due = std::ranges::find(hops_, timer, &Hop::timer);
  if (due == hops_.end()) return RankedNode::on_timer(ctx, timer);
  const Hop hop = *due;
  hops_.erase(due);
  skip_receiver(ctx, hop);
}

void ChangRoberts::start_election(Context& ctx) {
  become_candidate(ctx);
  take_part(ctx, next_lap(ctx));
}

void ChangRoberts::on_election(Context& ctx, Contender highest) {
  if (highest.id == self().id) {
    if (!is_participant_ || !is_own_id_highest_) return;
    is_participant_ = false;
    become_leader(ctx, Victory::round_trip);
    send_hop(ctx, {next_lap(ctx), true});
  } else if (highest.id > self().id && highest.node != self().node) {
    defer_to(ctx, highest.node);
    take_part(ctx, highest);
  } else if (!is_participant_) {
    start_election(ctx);
  }
}

// A lower id can win only if this node was skipped.
void ChangRoberts::on_elected(Context& ctx, Contender leader) {
  if (leader.node == self().node) return;
  if (leader.id < self().id) return start_election(ctx);
  follow(ctx, leader);
  send_hop(ctx, {leader, true});
}

bool ChangRoberts::is_new(Contender named) {
  std::int64_t& seen = laps_seen_[named.node];
  return std::exchange(seen, std::max(seen, named.lap)) < named.lap;
}

Contender ChangRoberts::next_lap(Context& ctx) {
  last_lap_ = std::max(last_lap_, ctx.clock().nanoseconds()) + 1;
  return {self().node, self().id, last_lap_};
}

void ChangRoberts::on_ack(Context& ctx, std::int64_t number) {
  const auto hop = std::ranges::find(hops_, number, &Hop::number);
  if (hop == hops_.end()) return;
  ctx.cancel_timer(hop->timer);
  hops_.erase(hop);
}

void ChangRoberts::follow(Context& ctx, Contender leader) {
  is_participant_ = false;
  RankedNode::follow(ctx, leader);
}

// Each hop around the ring may take an answer timeout.
void ChangRoberts::take_part(Context& ctx, Contender highest) {
  is_participant_ = true;
  is_own_id_highest_ = highest.id == self().id;
  await_leader(ctx, answer_timeout() * std::ssize(ctx.peers()));
  send_hop(ctx, {highest, false});
}

void ChangRoberts::send_hop(Context& ctx, Hop hop) {
  const NodeId receiver = ring_neighbour(ctx, hop.distance);
  if (receiver == ctx.self()) {
    if (!hop.is_announcement && hop.named.id == self().id) on_election(ctx, hop.named);
    return;
  }
  hop.number = ++last_number_;
  hop.timer = ctx.set_timer(kAckDue, answer_timeout());
  hops_.push_back(hop);
  if (hop.is_announcement)
    ctx.send(receiver, RingElected{hop.named, hop.number}, transport());
  else
    ctx.send(receiver, RingElection{hop.named, hop.number}, transport());
}

void ChangRoberts::skip_receiver(Context& ctx, Hop hop) {
  const NodeId silent = ring_neighbour(ctx, hop.distance++);
  ctx.record(kSuccessorSkipped, {.successor = silent});
  if (silent != hop.named.node) return send_hop(ctx, hop);
  if (!hop.is_announcement && is_participant_ && !is_own_id_highest_) start_election(ctx);
}

}  // namespace orrery
