#include "engine/send_queues.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace orrery {

namespace {

constexpr auto kSegment = static_cast<double>(kSegmentBytes);

Instant instant_of(double nanoseconds) { return Instant::nanoseconds(std::llround(std::min(nanoseconds, 0x1p61))); }

void count_sent(SendQueue& queue, double bytes) {
  SendQueue::Entry& entry = queue.entries.front();
  bytes = std::min(bytes, entry.left);
  entry.left -= bytes;
  entry.lost += bytes * queue.passage.loss;
}

}  // namespace

SendQueue* SendQueues::find(NodeId from, NodeId to, Transport transport) {
  if (index(from) >= by_sender_.size()) return nullptr;
  const std::uint32_t known = by_sender_[index(from)][static_cast<std::size_t>(transport)].find(to);
  return known == PeerTable::kNone ? nullptr : &queues_[known];
}

SendQueue& SendQueues::open(NodeId from, NodeId to, Transport transport) {
  if (SendQueue* const known = find(from, to, transport)) return *known;
  if (index(from) >= by_sender_.size()) by_sender_.resize(index(from) + 1);
  SendQueue& queue = make_queue(from, to, transport);
  by_sender_[index(from)][static_cast<std::size_t>(transport)].insert(to, queue.index);
  return queue;
}

SendQueue& SendQueues::make_queue(NodeId from, NodeId to, Transport transport) {
  SendQueue& queue = queues_.emplace_back(stream_);
  queue.transport = transport;
  queue.index = static_cast<std::uint32_t>(queues_.size() - 1);
  queue.from = from;
  queue.to = to;
  queue.from_host = owner_.host_of(from);
  queue.to_host = owner_.host_of(to);
  return queue;
}

bool SendQueues::add(SendQueue& queue, std::uint32_t letter, std::uint64_t order, double bytes, bool is_resent) {
  SendQueue::Entry entry{.letter = letter, .order = order, .bytes = bytes, .held = bytes, .piece = bytes};
  entry.since = links_.now();
  entry.paused_before = queue.paused_time + (queue.method == Method::paused ? links_.now() - queue.paused_since : 0);
  entry.is_resent = is_resent;
  if (queue.method == Method::idle) {
    queue.entries.push_back(entry);
    join(queue);
    advance(queue);
    return true;
  }
  if (const std::optional<LinkIndex> link = queue.bottleneck; link && queue.transport == Transport::datagram) {
    if (links_[*link].buffered >= buffer_) {
      links_.count_drop(*link, queue.from);
      return false;
    }
    links_[*link].buffered += bytes;
    entry.buffer = link;
  }
  auto place = std::ranges::upper_bound(queue.entries, order, {}, &SendQueue::Entry::order);
  while (place != queue.entries.end() && place->reserved > 0) ++place;
  const bool overtakes = place == queue.entries.begin();
  // A further parallel connection brings its own window.
  const bool restarts =
      overtakes || (queue.method == Method::paused && std::ssize(queue.entries) < stream_.parallel_connections);
  if (restarts) interrupt(queue);
  place = queue.entries.insert(place, entry);
  if (restarts)
    advance(queue);
  else if (place[-1].reserved > 0 && place[-1].reserved == place[-1].left && place[-1].held == 0 && !needs_flow(queue))
    reserve(queue, *place);
  return true;
}

std::vector<std::uint32_t> SendQueues::clear(SendQueue& queue) {
  reset_window(queue);
  if (queue.method == Method::idle) return {};
  interrupt(queue);
  leave(queue);
  std::vector<std::uint32_t> letters;
  while (!queue.entries.empty()) letters.push_back(take_first(queue).letter);
  return letters;
}

void SendQueues::reroute() {
  std::vector<SendQueue*> active;
  for (SendQueue& queue : queues_) {
    if (queue.method == Method::idle) continue;
    active.push_back(&queue);
    interrupt(queue);
    leave(queue);
    take_back_releases(queue);
    for (const LinkIndex link : queue.links) links_.cancel_reservations(link, queue.from);
  }
  for (SendQueue& queue : queues_) queue.is_routed = false;
  links_.read_platform();
  // The order of turns stays.
  std::ranges::stable_sort(active, {}, [](const SendQueue* queue) { return queue->entries.front().reserved_until; });
  for (SendQueue* queue : active) join(*queue);
  for (SendQueue* queue : active) advance(*queue);
}

void SendQueues::route(SendQueue& queue) {
  queue.is_routed = true;
  queue.round_trip.reset();
  queue.passage = owner_.passage(queue.from, queue.to);
  queue.links.clear();
  platform_.for_each_link(queue.from_host, queue.to_host, [&](LinkIndex link) { queue.links.push_back(link); });
  queue.byte_time = 1e9 / platform_.current_route(queue.from_host, queue.to_host).bandwidth;
  for (const auto& [name, bandwidth] : queue.passage.limits) {
    queue.links.push_back(links_.limit(name, bandwidth));
    queue.byte_time = std::max(queue.byte_time, 1e9 / bandwidth);
  }
  find_bottleneck(queue);
}

void SendQueues::join(SendQueue& queue) {
  if (!queue.is_routed) route(queue);
  queue.method = Method::turns;
  for (const LinkIndex link : queue.links) {
    ++links_[link].senders;
    if (SendQueue* const other = links_[link].sole_sender) {
      interrupt(*other);
      advance(*other);
    }
  }
}

void SendQueues::leave(SendQueue& queue) {
  queue.method = Method::idle;
  queue.credit = 0;
  for (const LinkIndex link : queue.links) --links_[link].senders;
}

void SendQueues::advance(SendQueue& queue) {
  while (queue.passage.is_blocked && !queue.entries.empty()) {
    const SendQueue::Entry entry = take_first(queue);
    const double unsent = entry.left + entry.held;
    owner_.depart({entry.letter, std::nullopt, unsent / entry.bytes,
                   entry.lost / std::max(1.0, entry.bytes - entry.settled - unsent), entry.settled / entry.bytes});
  }
  if (queue.entries.empty()) return leave(queue);
  if (!release(queue, queue.entries.front())) return pause(queue);
  if (queue.window.has_given_up()) {
    reset_window(queue);
    while (!queue.entries.empty()) owner_.give_up(take_first(queue).letter);
    return leave(queue);
  }
  const auto is_unused = [&](LinkIndex link) { return links_[link].senders == 1 || !links_[link].is_shared; };
  const double start = free_at(queue), left = queue.entries.front().left;
  const bool is_free = start < links_.now() + 1;
  if (needs_flow(queue)) {
    queue.method = Method::flow;
    for (const LinkIndex link : queue.links)
      if (links_[link].is_shared) links_[link].flows.push_back(&queue);
    // SimGrid does not see reserved segments, so the flow begins after them.
    is_free ? begin_flow(queue) : wake_at(queue, start);
  } else if (left > kSegment && is_free && queue.byte_time > 0 && std::ranges::all_of(queue.links, is_unused)) {
    queue.method = Method::alone;
    queue.credit = 0;
    for (const LinkIndex link : queue.links)
      if (links_[link].is_shared) links_[link].sole_sender = &queue;
    set_rate(queue, 1 / queue.byte_time);
    wake_at(queue, start + left * queue.byte_time);
  } else {
    take_turn(queue);
  }
}

// SimGrid has no flow without a link of its own, or to a host that is off.
bool SendQueues::needs_flow(const SendQueue& queue) {
  const auto has_flow = [&](LinkIndex link) { return !links_[link].flows.empty(); };
  return (queue.entries.front().piece > largest_without_flow_ || std::ranges::any_of(queue.links, has_flow)) &&
         queue.links.size() > queue.passage.limits.size() && platform_.is_on(queue.from_host) &&
         platform_.is_on(queue.to_host);
}

double SendQueues::free_at(const SendQueue& queue) {
  double time = links_.now();
  for (const LinkIndex link : queue.links)
    if (links_[link].is_shared) time = std::max(time, links_[link].free_at);
  return time;
}

void SendQueues::take_turn(SendQueue& queue) {
  SendQueue::Entry& first = queue.entries.front();
  queue.credit = std::min({queue.credit, first.left, kSegment}) + kSegment;
  queue.paced_until = first.reserved_until = links_.now();
  for (SendQueue::Entry& entry : queue.entries)
    if (!reserve(queue, entry)) break;
  wake_at(queue, first.reserved_until);
}

// A segment is reserved on all links at once, and is sent when the slowest of them has sent it.
bool SendQueues::reserve(SendQueue& queue, SendQueue::Entry& entry) {
  if (!release(queue, entry)) return false;
  while (entry.reserved < entry.left) {
    const double rest = entry.left - entry.reserved;
    const double segment = rest - kSegment * (std::ceil(rest / kSegment) - 1);
    if (segment > queue.credit) return false;
    queue.credit -= segment;
    double end = 0;
    for (const LinkIndex link : queue.links) {
      if (!links_[link].is_shared) continue;
      links_.reserve(link, queue.from, segment);
      if (links_[link].free_at > end) queue.bottleneck = link;
      end = std::max(end, links_[link].free_at);
    }
    queue.paced_until = std::max(queue.paced_until, links_.now()) + segment * queue.byte_time;
    entry.reserved = segment == rest ? entry.left : entry.reserved + segment;
    entry.reserved_until = std::max(end, queue.paced_until);
  }
  return entry.held == 0;
}

void SendQueues::begin_flow(SendQueue& queue) {
  const double left = std::max(1.0, queue.entries.front().left);
  if (is_crowded(queue)) {
    if (crowd_.empty()) take_over_flows();
    join_crowd(queue);
  } else {
    const ActivityId activity = platform_.start_transfer(queue.from_host, queue.to_host, left);
    queue.activity = activity;
    activities_.emplace(activity, &queue);
    fabric_.interrupt();
    divide_limits(queue);
  }

  // Flows mix without a grain. In turns, a short message would wait for a whole segment of each other sender, one of
  // which is half sent. The difference is added to its time, so that both methods agree.
  queue.turn_wait = 0;
  if (left >= kSegment) return;
  for (const LinkIndex index : queue.links) {
    const LinkAccount& link = links_[index];
    if (link.share < 0.99 || link.flows.size() < 2) continue;
    double round = 0;
    for (const SendQueue* other : link.flows)
      if (other != &queue) round += std::min(kSegment, other->entries.front().bytes);
    const auto others = static_cast<double>(link.flows.size() - 1);
    queue.turn_wait = std::max(queue.turn_wait, (round - round / others / 2 - others * left) * link.byte_time);
  }
}

// SimGrid does not know the limits, so each flow through one is bounded by an equal share of it.
void SendQueues::divide_limits(const SendQueue& queue) {
  if (!crowd_.empty()) return;
  for (const LinkIndex changed : queue.links) {
    if (!links_.is_limit(changed)) continue;
    for (const SendQueue* flow : links_[changed].flows) {
      double byte_time = flow->byte_time;
      for (const LinkIndex link : flow->links)
        if (links_.is_limit(link))
          byte_time = std::max(byte_time, links_[link].byte_time * static_cast<double>(links_[link].flows.size()));
      if (flow->activity) platform_.limit_transfer(*flow->activity, 1e9 / byte_time);
      fabric_.interrupt();
    }
  }
}

void SendQueues::find_bottleneck(SendQueue& queue) {
  double slowest = 0;
  queue.bottleneck.reset();
  for (const LinkIndex index : queue.links) {
    const LinkAccount& link = links_[index];
    const double byte_time = link.byte_time * std::max(1.0, static_cast<double>(link.flows.size()));
    if (!link.is_shared || byte_time <= slowest) continue;
    slowest = byte_time;
    queue.bottleneck = index;
  }
}

void SendQueues::set_rate(SendQueue& queue, double rate) {
  if (!queue.is_in_crowd) count_sent(queue, queue.rate * (links_.now() - queue.rate_since));
  for (const LinkIndex link : queue.links) links_.add_rate(link, queue.from, rate - queue.rate);
  queue.rate = rate;
  queue.rate_since = links_.now();
}

void SendQueues::interrupt(SendQueue& queue) {
  ++queue.version;
  if (queue.method == Method::paused) return end_pause(queue);
  if (queue.method == Method::turns) {
    const SendQueue::Entry& first = queue.entries.front();
    count_sent(queue,
               std::max(0.0, first.reserved - std::max(1.0, first.reserved_until - links_.now()) / queue.byte_time));
    for (SendQueue::Entry& entry : queue.entries)
      if (std::exchange(entry.reserved, 0) == 0 && entry.left + entry.held > 0) break;
    return;
  }
  set_rate(queue, 0);
  if (queue.is_in_crowd) count_sent(queue, leave_crowd(queue));
  for (const LinkIndex link : queue.links) {
    links_[link].sole_sender = nullptr;
    if (queue.method == Method::flow) std::erase(links_[link].flows, &queue);
  }
  cancel_activity(queue);
  if (std::exchange(queue.method, Method::turns) == Method::flow) divide_limits(queue);
}

void SendQueues::cancel_activity(SendQueue& queue) {
  if (const std::optional<ActivityId> activity = std::exchange(queue.activity, std::nullopt)) {
    platform_.cancel(*activity);
    activities_[*activity] = nullptr;
    fabric_.interrupt();
  }
}

void SendQueues::finish_first(SendQueue& queue, double time) {
  count_sent(queue, queue.entries.front().left);
  if (queue.entries.front().held > 0) return finish_piece(queue);
  const SendQueue::Entry entry = take_first(queue);
  queue.last_sent = std::max(queue.last_sent, time);
  const double paused = queue.paused_time - entry.paused_before;
  const double waited = std::max(0.0, queue.last_sent - entry.since - paused - entry.bytes * queue.byte_time);
  for (const LinkIndex link : queue.links)
    links_.count_message(link, queue.from, link == queue.bottleneck ? waited : 0);
  owner_.depart({entry.letter, instant_of(queue.last_sent), 0, entry.lost / std::max(1.0, entry.bytes - entry.settled),
                 entry.settled / entry.bytes, paused > 0 && !entry.is_resent, entry.repair_at});
}

SendQueue::Entry SendQueues::take_first(SendQueue& queue) {
  const SendQueue::Entry entry = queue.entries.front();
  queue.entries.pop_front();
  if (entry.buffer) links_[*entry.buffer].buffered -= entry.bytes;
  return entry;
}

void SendQueues::wake_at(SendQueue& queue, double time) {
  fabric_.schedule(instant_of(std::max(time, links_.now())), EventType::queue, queue.index,
                   queue.version & kVersionMask);
}

void SendQueues::wake_crowd_at(double time) {
  crowd_version_ = (crowd_version_ + 1) & kVersionMask;
  fabric_.schedule(instant_of(time), EventType::queue, kCrowdSlot, crowd_version_);
}

void SendQueues::on_event(const Event& event) {
  if (event.slot == kCrowdSlot) {
    if (event_version(event) == crowd_version_) on_crowd_event();
    return;
  }
  SendQueue& queue = queues_[event.slot];
  if (event_version(event) != (queue.version & kVersionMask)) return;
  if (queue.method == Method::flow) return begin_flow(queue);
  if (queue.method == Method::paused) {
    end_pause(queue);
    return advance(queue);
  }
  SendQueue::Entry& first = queue.entries.front();
  const bool is_sent = queue.method == Method::alone || first.reserved == first.left;
  if (queue.method == Method::alone) interrupt(queue);
  count_sent(queue, std::exchange(first.reserved, 0));
  if (is_sent) finish_first(queue, links_.now());
  if (queue.entries.empty() || queue.entries.front().reserved == 0) return advance(queue);
  wake_at(queue, queue.entries.front().reserved_until);
}

void SendQueues::on_rate(ActivityId activity, double bytes_per_second) {
  SendQueue* const queue = activities_.at(activity);
  if (queue == nullptr) return;
  set_rate(*queue, bytes_per_second / 1e9);
  find_bottleneck(*queue);
}

bool SendQueues::on_activity_done(ActivityId activity, bool done) {
  const auto entry = activities_.extract(activity);
  if (entry.empty()) return false;
  if (SendQueue* const queue = entry.mapped()) {
    queue->activity.reset();
    end_flow(*queue, done);
  }
  return true;
}

void SendQueues::end_flow(SendQueue& queue, bool is_sent) {
  interrupt(queue);
  if (is_sent) finish_first(queue, links_.now() + queue.turn_wait);
  advance(queue);
}

}  // namespace orrery
