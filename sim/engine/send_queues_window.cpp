// How a congestion window holds back a queue. It releases a message in pieces, and the queue leaves its links while it
// waits for acknowledgements.
#include <algorithm>
#include <cmath>
#include <utility>

#include "engine/send_queues.h"

namespace orrery {
namespace {

// Once the window has caused a backlog, the small messages in it need room like any other bytes.
bool uses_window(const SendQueue& queue, const SendQueue::Entry& entry) {
  const bool is_in_backlog = queue.paused_time > entry.paused_before && !entry.is_resent;
  return is_in_backlog || has_window(queue.transport, entry.bytes, queue.passage.loss);
}

}  // namespace

double SendQueues::round_trip(SendQueue& queue) {
  if (!queue.is_routed) route(queue);
  if (!queue.round_trip) queue.round_trip = static_cast<double>(owner_.round_trip(queue.from, queue.to).nanoseconds());
  return *queue.round_trip;
}

double SendQueues::repair_time(SendQueue& queue, double followers) {
  const double idle_round_trip = round_trip(queue);
  double byte_time = queue.byte_time;
  for (const LinkIndex link : queue.links)
    if (links_[link].is_shared) byte_time = std::max(byte_time, links_[link].byte_time * links_[link].senders);
  // The retransmission joins the bottleneck's queue behind the rest of the window.
  const double window = queue.window.size(), sent = followers * kSegmentBytes;
  double ahead = sent;
  for (auto entry = queue.entries.begin(); entry != queue.entries.end() && ahead < window; ++entry)
    ahead += entry->held + entry->left;
  const double detection = idle_round_trip + std::min(followers, kDuplicateAcks) * kSegmentBytes * byte_time;
  return std::max(0.0, std::max(detection, std::min(ahead, window) * byte_time) - sent * byte_time);
}

double SendQueues::allowance(SendQueue& queue, double bytes, bool is_resent) {
  // The first acknowledgement needs a whole segment to arrive.
  const double round = std::max(1.0, round_trip(queue) + kSegmentBytes * queue.byte_time);
  const double in_flight = round / queue.byte_time;
  const auto reset_after = static_cast<double>(owner_.reset_after(queue.from, queue.to).nanoseconds());
  const double available =
      queue.window.available(links_.now(), {round, in_flight + kWindowHeadroom, reset_after}, queue.entries.size());
  const bool fills_route = queue.window.size() >= in_flight || queue.links.empty();
  const bool is_negligible = round_trip(queue) <= kLocalRoundTrip && bytes <= kBulkThreshold;
  if (queue.passage.loss == 0 && (fills_route || is_negligible)) return bytes;
  // A retransmission takes the place of what was lost, so it does not wait for room.
  const double allowed = is_resent ? queue.window.size() : available;
  return bytes <= allowed ? bytes : std::min(bytes, std::round(allowed / kSegmentBytes) * kSegmentBytes);
}

bool SendQueues::release(SendQueue& queue, SendQueue::Entry& entry) {
  if (entry.left > 0 || entry.held == 0) return true;
  entry.left = entry.held;
  if (uses_window(queue, entry)) {
    entry.left = allowance(queue, entry.held, entry.is_resent && entry.settled == 0 && !entry.is_split);
    queue.window.charge(links_.now(), entry.left, entry.left == entry.held);
  }
  if (entry.left == 0) return false;
  entry.held -= entry.left;
  entry.is_split = entry.is_split || entry.held > 0;
  if (entry.is_split) entry.piece = entry.left;
  return true;
}

void SendQueues::take_back_releases(SendQueue& queue) {
  for (SendQueue::Entry& entry : queue.entries) {
    if (uses_window(queue, entry)) queue.window.refund(entry.left);
    entry.held += std::exchange(entry.left, 0);
  }
  // What was sent without loss so far has opened the window.
  SendQueue::Entry& first = queue.entries.front();
  if (first.lost == 0 && has_window(queue.transport, first.bytes, 0)) finish_piece(queue);
}

// What a piece loses is sent again with the next one.
void SendQueues::finish_piece(SendQueue& queue) {
  SendQueue::Entry& entry = queue.entries.front();
  const double sent = entry.bytes - entry.settled - entry.held;
  if (sent <= 0) return;
  entry.held += owner_.lose_from_piece(queue, entry.letter, sent, std::exchange(entry.lost, 0) / sent);
  entry.settled = entry.bytes - entry.held;
}

void SendQueues::pause(SendQueue& queue) {
  leave(queue);
  queue.method = Method::paused;
  queue.paused_since = links_.now();
  wake_at(queue, queue.window.opens_at());
}

void SendQueues::end_pause(SendQueue& queue) {
  const double length = links_.now() - queue.paused_since;
  queue.paused_time += length;
  owner_.on_paused(queue, length);
  join(queue);
}

void SendQueues::reset_window(SendQueue& queue) {
  queue.window = CongestionWindow(queue.connection == kSharedConnection ? stream_ : separate_stream_);
  queue.tail_losses.clear();
}

void SendQueues::resume(SendQueue& queue, double bytes) {
  if (!stream_.slow_start_after_idle || !queue.entries.empty() || !queue.window.is_idle(links_.now())) return;
  // This handles the last acknowledgements, and notices if the round trip has grown.
  allowance(queue, bytes, false);
  if (queue.window.is_idle(links_.now())) queue.window.restart(links_.now());
}

}  // namespace orrery
