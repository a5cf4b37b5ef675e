#include "parts/pubsub/mqtt/mqtt_sessions.h"

#include <algorithm>
#include <utility>

#include "parts/pubsub/mqtt/topic_filter.h"

namespace orrery::pubsub {

MqttSessions::Connected MqttSessions::connect(ClientId client, const Connect& how, Instant now, MqttPackets& out) {
  Connected connected;
  auto found = sessions_.find(client);
  if (found != sessions_.end()) {
    if (found->second.is_connected) {
      connected.takes_over = true;
      lose(client, now, out);
      found = sessions_.find(client);
    }
    if (found != sessions_.end() && how.clean_start) {
      publish_will(client, found->second, out);
      end(found);
      found = sessions_.end();
    }
  }
  connected.session_present = found != sessions_.end();
  Session& session = sessions_[client];
  session.is_connected = true;
  session.expiry = how.session_expiry;
  session.ends = session.will_due = Instant::max();
  session.receive_maximum = how.receive_maximum;
  session.will = how.will;
  for (const Outgoing& message : session.in_flight) {
    out.push_back(packet_of(client, message));
    out.back().is_duplicate = !message.is_released;
  }
  session.room = std::max(0, session.receive_maximum - static_cast<std::int32_t>(session.in_flight.size()));
  fill_window(client, session, out);
  return connected;
}

void MqttSessions::disconnect(ClientId client, Instant now, std::optional<Duration> session_expiry) {
  const auto found = sessions_.find(client);
  if (found == sessions_.end() || !found->second.is_connected) return;
  found->second.will.reset();
  if (session_expiry) found->second.expiry = *session_expiry;
  close(client, found->second, now);
}

void MqttSessions::lose(ClientId client, Instant now, MqttPackets& out) {
  const auto found = sessions_.find(client);
  if (found == sessions_.end() || !found->second.is_connected) return;
  Session& session = found->second;
  if (session.will) session.will_due = now + std::min(session.will->delay, session.expiry);
  if (session.will_due <= now) publish_will(client, session, out);
  close(client, session, now);
}

// The session ends here, with its connection, or later.
void MqttSessions::close(ClientId client, Session& session, Instant now) {
  session.is_connected = false;
  if (session.expiry == Duration()) return end(sessions_.find(client));
  session.ends = session.expiry == kNever ? Instant::max() : now + session.expiry;
}

void MqttSessions::end(Sessions::iterator session) {
  for (const std::string& filter : session->second.filters) topics_.unsubscribe(filter, session->first);
  sessions_.erase(session);
}

void MqttSessions::publish_will(ClientId client, Session& session, MqttPackets& out) {
  const std::optional<Will> will = std::exchange(session.will, std::nullopt);
  session.will_due = Instant::max();
  if (will) hand_on(client, will->publication, out);
}

void MqttSessions::pass_time(Instant now, MqttPackets& out) {
  for (auto& [client, session] : sessions_)
    if (session.will_due <= now) publish_will(client, session, out);
  for (auto next = sessions_.begin(); next != sessions_.end();) {
    const auto session = next++;
    if (session->second.ends <= now) end(session);
  }
}

Instant MqttSessions::next_due() const {
  Instant due = Instant::max();
  for (const auto& [client, session] : sessions_) due = std::min({due, session.ends, session.will_due});
  return due;
}

void MqttSessions::shut_down(Instant now) {
  std::vector<std::pair<ClientId, Will>> wills;
  for (const auto& [client, session] : sessions_)
    if (session.will) wills.emplace_back(client, *session.will);
  end_connections(now);
  MqttPackets none;
  for (const auto& [client, will] : wills) hand_on(client, will.publication, none);
}

void MqttSessions::end_connections(Instant now) {
  for (auto next = sessions_.begin(); next != sessions_.end();) {
    auto& [client, session] = *next++;
    session.will.reset();
    session.will_due = Instant::max();
    if (session.is_connected) close(client, session, now);
  }
}

std::int64_t MqttSessions::messages() const {
  std::int64_t count = 0;
  for (const auto& [client, session] : sessions_)
    count += std::ssize(session.queued) + std::ssize(session.in_flight) + std::ssize(session.received);
  return count;
}

void MqttSessions::subscribe(ClientId client, std::string_view filter, const SubscriptionOptions& options,
                             MqttPackets& out) {
  Session& session = sessions_.at(client);
  const bool is_new = topics_.subscribe(filter, client, options);
  ++changes_;
  if (is_new) session.filters.emplace_back(filter);
  using Retained = SubscriptionOptions::Retained;
  if (!split_shared(filter).group.empty() || options.retained == Retained::never ||
      (options.retained == Retained::if_new && !is_new))
    return;
  for (const PublicationPtr& publication : retained_.matching(filter))
    send(client, session, std::min(options.qos, publication->qos), true, publication, out);
}

MqttReason MqttSessions::unsubscribe(ClientId client, std::string_view filter) {
  if (!topics_.unsubscribe(filter, client)) return MqttReason::no_subscription_existed;
  ++changes_;
  std::erase(sessions_.at(client).filters, filter);
  return MqttReason::success;
}

MqttReason MqttSessions::publish(ClientId client, PacketId id, const Publication& publication, MqttPackets& out) {
  if (publication.qos < 2) return hand_on(client, publication, out);
  sessions_.at(client).received.emplace(id, publication);
  return MqttReason::success;
}

void MqttSessions::release(ClientId client, PacketId id, MqttPackets& out) {
  auto received = sessions_.at(client).received.extract(id);
  if (!received.empty()) hand_on(client, received.mapped(), out);
}

MqttReason MqttSessions::hand_on(ClientId publisher, const Publication& publication, MqttPackets& out) {
  const auto shared = std::make_shared<const Publication>(publication);
  if (publication.retain) {
    retained_.keep(shared);
    ++changes_;
  }
  const TopicTree::Match match = topics_.take_subscribers(publication.topic, publisher);
  for (const TopicTree::Subscriber& one : match.subscribers)
    send(one.client, sessions_.at(one.client), std::min(one.options.qos, publication.qos),
         publication.retain && one.options.retain_as_published, shared, out);
  return match.has_any ? MqttReason::success : MqttReason::no_matching_subscribers;
}

void MqttSessions::send(ClientId client, Session& session, std::int32_t qos, bool is_retained,
                        const std::shared_ptr<const Publication>& publication, MqttPackets& out) {
  Outgoing message{0, qos, is_retained, false, publication};
  if (qos == 0) {
    if (session.is_connected) out.push_back(packet_of(client, message));
    return;
  }
  session.last_id = session.last_id == 65535 ? PacketId{1} : static_cast<PacketId>(session.last_id + 1);
  message.id = session.last_id;
  const std::int64_t room = queued_max_ + (session.is_connected ? session.receive_maximum : 0);
  const bool is_dropped = queued_max_ > 0 && static_cast<std::int64_t>(session.queued.size()) >= room;
  given_.push_back({client, qos, publication, is_dropped});
  if (is_dropped) return;
  ++changes_;
  session.queued.push_back(std::move(message));
  if (session.is_connected) fill_window(client, session, out);
}

void MqttSessions::fill_window(ClientId client, Session& session, MqttPackets& out) {
  for (; !session.queued.empty() && session.room > 0; --session.room) {
    out.push_back(packet_of(client, session.queued.front()));
    session.in_flight.push_back(std::move(session.queued.front()));
    session.queued.pop_front();
  }
}

MqttPacket MqttSessions::packet_of(ClientId client, const Outgoing& message) {
  if (message.is_released) return {client, MqttPacket::Kind::pubrel, message.id, 0, false, false, nullptr};
  return {client, MqttPacket::Kind::publish, message.id, message.qos, false, message.is_retained, message.publication};
}

void MqttSessions::acknowledge(ClientId client, Ack ack, PacketId id, MqttPackets& out) {
  Session& session = sessions_.at(client);
  const auto found = std::find_if(session.in_flight.begin(), session.in_flight.end(),
                                  [&](const Outgoing& message) { return message.id == id; });
  if (found == session.in_flight.end()) return;
  if (ack == Ack::pubrec) {
    found->is_released = true;
    out.push_back(packet_of(client, *found));
    return;
  }
  session.in_flight.erase(found);
  session.room = std::min(session.room + 1, session.receive_maximum);
  fill_window(client, session, out);
}

MqttSessions::Backlog MqttSessions::backlog(ClientId client) const {
  const auto found = sessions_.find(client);
  if (found == sessions_.end()) return {};
  return {static_cast<std::int64_t>(found->second.queued.size()),
          static_cast<std::int64_t>(found->second.in_flight.size())};
}

bool MqttSessions::is_connected(ClientId client) const {
  const auto found = sessions_.find(client);
  return found != sessions_.end() && found->second.is_connected;
}

void MqttSessions::for_each_message(
    const std::function<void(std::optional<ClientId>, const Publication&)>& visit) const {
  for (const auto& [client, session] : sessions_) {
    for (const auto* messages : {&session.in_flight, &session.queued})
      for (const Outgoing& message : *messages)
        if (message.publication != nullptr) visit(client, *message.publication);
    for (const auto& [id, publication] : session.received) visit(std::nullopt, publication);
  }
}

}  // namespace orrery::pubsub
