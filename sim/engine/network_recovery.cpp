// When a sender learns that it has lost a segment: from a later segment, from a probe, or from a timeout.
#include <algorithm>
#include <cmath>
#include <utility>

#include "engine/network.h"

namespace orrery {
namespace {

// A heavy tail can have an infinite mean.
double typical_seconds(const Distribution& delay) {
  const double mean = delay.mean();
  return std::max(0.0, std::isfinite(mean) ? mean : delay.quantile(0.5));
}

}  // namespace

Duration Network::round_trip(NodeId from, NodeId to) const {
  double seconds = 0;
  for (const auto& [sender, receiver] : {std::pair(from, to), std::pair(to, from)}) {
    seconds += route(sender, receiver).latency * slowness(from, to);
    conditions_.meet(sender, receiver, [&](std::uint64_t, const LinkCondition& condition) {
      if (condition.delay) seconds += typical_seconds(*condition.delay);
      return condition.delay && sender == to;  // it delays the acknowledgements
    });
  }
  return Duration::from_seconds(std::min(seconds, Platform::kRunMax.seconds()));
}

void Network::on_paused(SendQueue& queue, double length) {
  const double round = queues_.round_trip(queue);
  caveats_.on_delay(round, queue.passage.loss);
  if (std::ssize(queue.entries) > stream_.parallel_connections)
    caveats_.on_shared_wait(queue.shared_wait += length, round);
}

void Network::acknowledge(SendQueue& queue, double delivered, double lost, bool is_in_window) {
  if (is_in_window) queue.window.on_sent(links_.now(), delivered, lost);
  if (is_in_window && lost > 0) caveats_.on_delay(queues_.round_trip(queue), queue.passage.loss);
  std::erase_if(queue.tail_losses, [&](const SendQueue::TailLoss& loss) {
    const Letter& letter = letters_[loss.letter];
    return letter.timer != loss.timer || letter.doom != &drop_reason::loss || loss.followers >= kDuplicateAcks;
  });
  for (SendQueue::TailLoss& loss : queue.tail_losses) {
    loss.followers += std::ceil(delivered / kSegmentBytes);
    hasten(queue, loss);
  }
}

// Resends a lost segment before its timeout. If three segments of any message follow it, a fast retransmit comes one
// round trip after the third was sent. Otherwise a tail loss probe follows the last segment after two round trips
// (RFC 8985, section 7.2). A segment that is alone in flight, or was already resent, waits for the timeout instead.
void Network::hasten(SendQueue& queue, SendQueue::TailLoss& loss) {
  const double probe_wait = loss.followers >= kDuplicateAcks ? 0 : queues_.round_trip(queue);
  const Duration wait = Duration::from_seconds((queues_.repair_time(queue, loss.followers) + probe_wait) / 1e9);
  Letter& letter = letters_[loss.letter];
  // A real timeout has a margin above the round trip, so it does not precede a fast retransmit on a long route.
  const bool replaces_timeout = loss.followers >= kDuplicateAcks && letter.lost_time > Duration();
  if (fabric_.now() + wait >= loss.due && !replaces_timeout) return;
  letter.doom = &drop_reason::loss;
  letter.lost_time = Duration();
  ++letter.round;
  set_timer(loss.letter, wait);
  loss.timer = letter.timer;
  loss.due = fabric_.now() + wait;
}

void Network::recover(std::uint32_t slot, const Losses& losses, bool has_progressed) {
  Letter& letter = letters_[slot];
  letter.doom = &drop_reason::loss;
  // Only a timeout repairs a lost retransmission.
  const bool is_first_loss = letter.round == 0 && letter.lost_time == Duration();
  if (has_progressed) {
    letter.lost_time = Duration();
    ++letter.round;
  }
  if (losses.is_blocked) return set_timer(slot, begin_timeout(letter));

  SendQueue& queue = open_queue(letter);
  const Duration round = Duration::from_seconds(queues_.repair_time(queue, 0) / 1e9), timeout = begin_timeout(letter);
  // An acknowledgement restarts the timer, which is never shorter than a round trip (RFC 6298).
  const Duration wait = has_progressed ? round + timeout : std::max(round, timeout);
  set_timer(slot, wait);
  if (!is_first_loss) return;
  // With one segment in flight, a probe allows for a delayed acknowledgement, and comes no earlier than the timeout.
  const bool is_alone = losses.count == 1 && losses.followers == 0 && queue.tail_losses.empty();
  queue.tail_losses.push_back({slot, letter.timer, fabric_.now() + wait, losses.followers});
  if (!is_alone) hasten(queue, queue.tail_losses.back());
}

// The last piece has carried the bytes that an earlier one lost, but the sender cannot know of that loss yet. One byte
// stands for the retransmission.
void Network::await_repair(std::uint32_t slot, Instant when) {
  Letter& letter = letters_[slot];
  letter.missing = 1;
  letter.doom = &drop_reason::loss;
  letter.lost_time = Duration();
  ++letter.round;
  set_timer(slot, when - fabric_.now());
}

Duration Network::begin_timeout(Letter& letter) const {
  const Duration limit = reset_after(letter.from, letter.to);
  const Duration timeout = std::min(backoff_after(letter.lost_time).next, limit - letter.lost_time);
  letter.lost_time += timeout;
  if (letter.lost_time == limit) letter.doom = &drop_reason::reset;
  return timeout;
}

void Network::set_timer(std::uint32_t slot, Duration wait) {
  if (letters_[slot].timer == 0) ++pending_timers_;
  largest_plain_ = -1;
  letters_[slot].timer = last_timer_ = last_timer_ % kVersionMask + 1;
  fabric_.schedule(fabric_.now() + wait, EventType::retransmission, slot, last_timer_);
}

bool Network::expire_timer(const Event& event) {
  Letter& letter = letters_[event.slot];
  if (letter.timer != event_version(event)) return false;
  letter.timer = 0;
  if (--pending_timers_ == 0) largest_plain_ = std::min(largest_without_flow_, kInitialWindowBytes);
  SendQueue* const queue = find_queue(letter);
  if (queue == nullptr || letter.lost_time == Duration()) return true;
  // The first expiry after a tail loss sends a probe, which leaves the window open.
  const bool is_probe = std::ranges::count(queue->tail_losses, event_version(event), &SendQueue::TailLoss::timer) > 0;
  if (!is_probe) queue->window.on_timeout(links_.now());
  return true;
}

void Network::give_up(std::uint32_t slot) {
  letters_[slot].doom = &drop_reason::reset;
  arrive_at(slot, fabric_.now());
}

}  // namespace orrery
