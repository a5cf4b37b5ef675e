#include "engine/network.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "base/core/check.h"
#include "base/core/hash.h"

namespace orrery {

Network::Network(NetworkClient& client, Platform& platform, Fabric& fabric, RecordLog& log, const WorldConfig& config)
    : client_(client),
      platform_(platform),
      fabric_(fabric),
      stream_(config.stream),
      nodes_(config.nodes),
      largest_without_flow_(config.flow_messages ? 0 : kBulkThreshold),
      largest_plain_(std::min(largest_without_flow_, kInitialWindowBytes)),
      seed_(config.seed),
      conditions_(config.nodes.size()),
      senders_(config.nodes.size()),
      crashes_(config.nodes.size()),
      presence_(config.nodes.size()),
      slowed_messages_(config.nodes.size()),
      links_(platform, fabric, log),
      queues_(*this, links_, platform, fabric, stream_, config.platform.buffer, largest_without_flow_) {
  for (std::uint32_t node = 0; node < senders_.size(); ++node) {
    senders_[node].name_hash = hash64(client.name_of(NodeId{node}));
    senders_[node].host = client.host_of(NodeId{node});
  }
}

void Network::send(NodeId from, NodeId to, Payload payload, Bytes size, Transport transport, RecordId cause) {
  const std::uint32_t slot = letters_.acquire();
  Letter& letter = letters_[slot];
  letter.payload = std::move(payload);
  letter.from = from;
  letter.to = to;
  letter.size = letter.missing = size;
  letter.sent = fabric_.now();
  letter.cause = cause;
  letter.number = ++number_;
  letter.draw = senders_[index(from)].sent++;
  letter.addressee_epoch = crashes_[index(to)];
  letter.sender_epoch = senders_[index(from)].epoch;
  letter.transport = transport;
  letter.round = 0;
  letter.lost_time = Duration();
  letter.kind = Letter::Kind::message;
  letter.doom = nullptr;
  letter.connection_id = kSharedConnection;
  letter.may_overtake = false;
  if (transport != Transport::stream)
    return is_quiet() ? send_quietly(slot, letter, platform_.quiet_travel_time(host_of(from), host_of(to), size))
                      : transmit(slot);
  letter.connection = connection_between(from, to);
  if (connections_[letter.connection].state == State::closed) open(letter.connection);
  Connection& connection = connections_[letter.connection];
  letter.generation = connection.generation;
  if (const auto connection_id = letter.payload.type().connection_id)
    letter.connection_id = connection_id(letter.payload.data());
  if (letter.connection_id != kSharedConnection) {
    connection.has_separate = true;
    letter.may_overtake = count_separate(letter, 1) == 1 && notice_count_ == 0;
  }
  append_open(connection, slot);
  // A connection with nothing to retransmit does not wait for the others' next retransmission.
  if (connection.stalled && !letter.may_overtake) {
    letter.stage = Letter::Stage::held;
    conditions_.meet_cuts(from, to);
  } else if (is_quiet()) {
    letter.stage = Letter::Stage::under_way;
    if (std::exchange(connection.known_size, size) != size) connection.known_travel = travel_time(letter, size);
    send_quietly(slot, letter, connection.known_travel);
  } else {
    transmit(slot);
  }
}

void Network::arrive_at(std::uint32_t slot, Instant when) { fabric_.schedule(when, EventType::message, slot); }

std::uint32_t Network::arrival(std::uint32_t slot) {
  Letter& letter = letters_[slot];
  const bool is_whole = letter.doom == nullptr;
  const bool is_cut = is_whole && conditions_.any() && conditions_.is_cut(letter.from, letter.to);
  if (is_cut) conditions_.meet_cuts(letter.from, letter.to);
  if (letter.transport != Transport::stream) {
    if (is_whole && !is_cut) return slot;
    if (letter.doom != &drop_reason::loss || letter.round == 0)
      drop(slot, is_cut ? drop_reason::partition : *letter.doom);
    else if (is_orphan(letter))
      drop(slot, drop_reason::sender_down);
    else
      transmit(slot);
    return Letter::kNone;
  }
  Connection& stream = connections_[letter.connection];
  if (letter.generation != stream.generation) {
    drop(slot, drop_reason::reset);
  } else if (letter.doom == &drop_reason::reset) {
    letter.stage = Letter::Stage::held;
    reset_connection(letter.connection);
  } else if (letter.doom == &drop_reason::loss) {
    transmit(slot);
  } else if (is_cut || (is_whole && stream.stalled && !letter.may_overtake)) {
    // Of a large message, only what the route holds at one time has not arrived yet.
    const Platform::Route way = platform_.route(host_of(letter.from), host_of(letter.to));
    const double in_flight = std::max<double>(kSegmentBytes, way.latency * way.bandwidth);
    if (static_cast<double>(letter.missing) > in_flight) letter.missing = static_cast<Bytes>(in_flight);
    letter.stage = Letter::Stage::held;
    const std::uint32_t connection = letter.connection;
    if (is_orphan(letter)) {
      drop_orphans_from(slot);
      return first_arrived(connection);
    }
    stall(connection);
  } else if (is_whole && stream.first_open == slot) {  // as first_arrived() does: the path of almost every message
    stream.first_open = letter.next;
    return slot;
  } else if (is_whole && letter.may_overtake) {
    remove_open(stream, slot);
    return slot;
  } else {
    letter.stage = Letter::Stage::arrived;
    stream.may_have_arrived = true;
    return first_arrived(letter.connection);
  }
  return Letter::kNone;
}

// What arrives early waits at the addressee for what was sent before it, as in TCP.
std::uint32_t Network::first_arrived(std::uint32_t connection) {
  Connection& stream = connections_[connection];
  bool has_arrived = false;
  for (std::uint32_t next = stream.first_open; next != Letter::kNone;) {
    const std::uint32_t slot = std::exchange(next, letters_[next].next);
    const Letter& letter = letters_[slot];
    if (letter.stage != Letter::Stage::arrived || is_behind_gap(stream, slot)) {
      if (!stream.has_separate) return Letter::kNone;
      has_arrived = has_arrived || letter.stage == Letter::Stage::arrived;
      continue;
    }
    remove_open(stream, slot);
    if (letter.doom == nullptr) return slot;
    drop(slot, *letter.doom);
  }
  stream.may_have_arrived = has_arrived;
  return Letter::kNone;
}

// A notice is about all connections of the two nodes, so it keeps its place among all their letters.
bool Network::is_behind_gap(const Connection& connection, std::uint32_t slot) const {
  const Letter& letter = letters_[slot];
  for (std::uint32_t earlier = connection.first_open; earlier != slot; earlier = letters_[earlier].next)
    if (letters_[earlier].connection_id == letter.connection_id || letters_[earlier].kind != Letter::Kind::message ||
        letter.kind != Letter::Kind::message)
      return true;
  return false;
}

std::int32_t Network::count_separate(const Letter& letter, std::int32_t change) {
  const std::uint64_t key = static_cast<std::uint64_t>(letter.connection_id) << 24 ^ letter.connection;
  const std::int32_t count = separate_letters_.take(key).value_or(0) + change;
  ORRERY_CHECK(count >= 0, "a letter to be counted in before it is counted out");
  if (count > 0) separate_letters_.set(key, count);
  return count;
}

void Network::remove_open(Connection& connection, std::uint32_t slot) {
  const Letter& letter = letters_[slot];
  (slot == connection.first_open ? connection.first_open : letters_[letter.previous].next) = letter.next;
  (letter.next == Letter::kNone ? connection.last_open : letters_[letter.next].previous) = letter.previous;
}

void Network::append_open(Connection& connection, std::uint32_t slot) {
  letters_[slot].previous = connection.last_open;
  letters_[slot].next = Letter::kNone;
  if (connection.first_open == Letter::kNone)
    connection.first_open = slot;
  else
    letters_[connection.last_open].next = slot;
  connection.last_open = slot;
}

std::uint32_t Network::take_first_open(Connection& connection) {
  const std::uint32_t slot = connection.first_open;
  connection.first_open = letters_[slot].next;
  return slot;
}

void Network::drop(std::uint32_t slot, Name reason) {
  const Letter& letter = letters_[slot];
  if (letter.kind != Letter::Kind::message && letter.transport == Transport::stream)
    subject_of(letter).is_notified = false;
  client_.drop(letter, reason);
  release(slot);
}

std::uint32_t Network::connection_between(NodeId from, NodeId to) {
  PeerTable& known = senders_[index(from)].connections;
  if (const std::uint32_t connection = known.find(to); connection != PeerTable::kNone) return connection;
  const auto opened = static_cast<std::uint32_t>(connections_.size());
  connections_.emplace_back();
  connections_.back().from = from;
  connections_.back().to = to;
  connections_.back().next_inbound = std::exchange(senders_[index(to)].first_inbound, opened);
  known.insert(to, opened);
  return opened;
}

Duration Network::reset_after(NodeId from, NodeId to) const {
  const NodeConfig &sender = nodes_[index(from)], &addressee = nodes_[index(to)];
  const Duration limit = std::min({stream_.reset_after, sender.reset_after, addressee.reset_after});
  return sender.peer_reset_after < limit && sender.group == addressee.group ? sender.peer_reset_after : limit;
}

void Network::stall(std::uint32_t connection) {
  Connection& stream = connections_[connection];
  if (stream.stalled) return;
  stream.stalled = true;
  stream.stalled_since = fabric_.now();
  stream.backoff = stream_.retransmit_after;
  schedule_retry(connection);
}

void Network::schedule_retry(std::uint32_t connection) {
  Connection& stream = connections_[connection];
  stream.retry_version = (stream.retry_version + 1) & kVersionMask;
  const Instant next =
      std::min(fabric_.now() + stream.backoff, stream.stalled_since + reset_after(stream.from, stream.to));
  fabric_.schedule(std::max(next, fabric_.now()), EventType::stream, connection, stream.retry_version);
}

void Network::on_stream_event(const Event& event) {
  const std::uint32_t connection = event.slot;
  Connection& stream = connections_[connection];
  if (!stream.stalled || event_version(event) != stream.retry_version) return;
  const bool passable =
      !conditions_.is_cut(stream.from, stream.to) && platform_.route_is_on(host_of(stream.from), host_of(stream.to));
  conditions_.meet_cuts(stream.from, stream.to);
  if (passable) {
    stream.stalled = false;
    if (SendQueue* const queue = queues_.find(stream.from, stream.to, Transport::stream))
      queue->window.on_timeout(links_.now());
    send_held(connection);
  } else if (fabric_.now() - stream.stalled_since >= reset_after(stream.from, stream.to)) {
    reset_connection(connection);
  } else {
    stream.backoff = std::min(stream.backoff * 2, stream_.retransmit_limit);
    schedule_retry(connection);
  }
}

void Network::send_held(std::uint32_t connection) {
  Connection& stream = connections_[connection];
  for (std::uint32_t slot = stream.first_open; slot != Letter::kNone; slot = letters_[slot].next) {
    if (stream.stalled) return;
    if (letters_[slot].stage != Letter::Stage::held) continue;
    if (SendQueue* const queue = letters_[slot].borrowed_queue) queue->window.on_timeout(links_.now());
    transmit(slot);
  }
}

void Network::reset_connection(std::uint32_t connection) {
  const Connection& stream = connections_[connection];
  const RecordId cause = stream.first_open == Letter::kNone ? kNoCause : letters_[stream.first_open].cause;
  const bool was_in_use = stream.state != State::closed;  // otherwise it carried only a notice
  break_off(connection, drop_reason::reset);
  if (was_in_use) client_.reset(stream.from, stream.to, cause);
}

// What is still under way is dropped when it arrives: it belongs to a generation that is over.
void Network::break_off(std::uint32_t connection, Name reason) {
  Connection& stream = connections_[connection];
  ++stream.generation;
  stream.stalled = stream.is_notified = false;
  stream.state = State::closed;
  if (SendQueue* const queue = queues_.find(stream.from, stream.to, Transport::stream))
    for (const std::uint32_t slot : queues_.clear(*queue)) letters_[slot].stage = Letter::Stage::held;
  while (stream.first_open != Letter::kNone) {
    const std::uint32_t slot = take_first_open(stream);
    if (SendQueue* const queue = letters_[slot].borrowed_queue; queue != nullptr && !queues_.clear(*queue).empty())
      letters_[slot].stage = Letter::Stage::held;
    if (letters_[slot].stage != Letter::Stage::under_way) drop(slot, reason);
  }
}

void Network::set_slowness(NodeId node, double factor) {
  senders_[index(node)].slowness = factor;
  any_slow_ = std::ranges::any_of(senders_, [](const Sender& sender) { return sender.slowness != 1; });
  for (const SendQueue& queue : queues_.all())
    if (factor != 1 && (queue.from == node || queue.to == node))
      slowed_messages_[index(node)] += std::ssize(queue.entries);
  queues_.reroute();
}

void Network::meet_slowness(NodeId from, NodeId to) const {
  if (!any_slow_) return;
  ++slowed_messages_[index(from)];
  if (to != from) ++slowed_messages_[index(to)];
}

void Network::meet_under_way(ConditionId condition, bool is_ending) {
  for (const SendQueue& queue : queues_.all())
    conditions_.meet_under_way(condition, queue.from, queue.to, std::ssize(queue.entries), is_ending);
}

void Network::watch_links() {
  is_watching_ =
      saturation_.look(links_, queues_.all(), [&](LinkIndex link, const SendQueue& queue, double utilisation) {
        client_.on_saturation(links_.name(link), queue.from, queue.to, utilisation);
      });
  if (is_watching_) fabric_.schedule(fabric_.now() + SaturationWatch::kInterval, EventType::links, 0);
}

}  // namespace orrery
