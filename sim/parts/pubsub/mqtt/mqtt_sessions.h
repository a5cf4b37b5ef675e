// An MQTT 5 broker without its network (OASIS, "MQTT Version 5.0"): who is connected, what each session still has to
// receive, what is retained. Whoever holds it sends the packets that it gives and passes the time in.
//
//   a message to a session:  queued --window has room--> sent --PUBACK (QoS 1)--> done
//                                                         | PUBREC (QoS 2)
//                                                         v
//                                                      released --PUBCOMP--> done
//
// What is sent and not acknowledged is sent again when the client connects anew, and only then (section 4.4). Where the
// standard leaves a choice it is Mosquitto's: packet ids count up by session and are given when a message is queued;
// overlapping filters bring a copy each.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/core/time.h"
#include "parts/pubsub/mqtt/retained_messages.h"
#include "parts/pubsub/mqtt/topic_tree.h"

namespace orrery::pubsub {

using PacketId = std::uint16_t;  // from 1; 0: none, of QoS 0

// What the broker sends to a client that is connected.
struct MqttPacket {
  enum class Kind : std::uint8_t { publish, pubrel };
  ClientId to = 0;
  Kind kind = Kind::publish;
  PacketId id = 0;
  std::int32_t qos = 0;
  bool is_duplicate = false, is_retained = false;
  std::shared_ptr<const Publication> publication;  // of a publish
};
using MqttPackets = std::vector<MqttPacket>;

enum class MqttReason : std::uint8_t {
  success = 0,
  no_matching_subscribers = 16,
  no_subscription_existed = 17,
};

class MqttSessions {
 public:
  // Messages in flight to a client that does not set a receive maximum.
  static constexpr std::int32_t kInFlightMax = 20;
  // Messages of QoS 1 and 2 that wait for a client, those in flight not counted.
  static constexpr std::int64_t kQueuedMax = 1000;
  static constexpr Duration kNever = Duration::max();

  explicit MqttSessions(std::int64_t queued_max = kQueuedMax) : queued_max_(queued_max) {}

  struct Will {
    Publication publication;
    Duration delay;
  };
  struct Connect {
    bool clean_start = false;
    Duration session_expiry;  // after the connection has ended; 0: with it
    std::int32_t receive_maximum = kInFlightMax;
    std::optional<Will> will = {};
  };
  struct Connected {
    bool session_present = false;
    bool takes_over = false;  // an older connection of the same client ends (reason 142)
  };
  Connected connect(ClientId client, const Connect& how, Instant now, MqttPackets& out);

  // The client says good-bye: its will is deleted. It may set another expiry of its session.
  void disconnect(ClientId client, Instant now, std::optional<Duration> session_expiry = {});
  // The connection ends without a word.
  void lose(ClientId client, Instant now, MqttPackets& out);
  // Sessions end and wills are published when their time has come.
  void pass_time(Instant now, MqttPackets& out);
  Instant next_due() const;  // when pass_time has something to do; max(): never

  // Publishes every will, including delayed ones, and ends every connection, as Mosquitto does when it stops.
  void shut_down(Instant now);
  // Ends every connection and discards every will, as in a broker that has just loaded this state from disk.
  void end_connections(Instant now);
  // The number of subscription changes, retained messages and queued messages so far.
  std::int64_t changes() const { return changes_; }
  // Queued, in-flight and unreleased messages of all sessions.
  std::int64_t messages() const;

  // Retained messages follow the answer at once.
  void subscribe(ClientId client, std::string_view filter, const SubscriptionOptions& options, MqttPackets& out);
  MqttReason unsubscribe(ClientId client, std::string_view filter);

  // Of QoS 2 it is kept, once for each id, until `release` (PUBREL) hands it on.
  MqttReason publish(ClientId client, PacketId id, const Publication& publication, MqttPackets& out);
  void release(ClientId client, PacketId id, MqttPackets& out);
  bool awaits_release(ClientId client, PacketId id) const { return sessions_.at(client).received.contains(id); }

  enum class Ack : std::uint8_t { puback, pubrec, pubcomp };
  void acknowledge(ClientId client, Ack ack, PacketId id, MqttPackets& out);

  // Messages of QoS 1 and 2 that sessions were to get since the last call.
  struct Given {
    ClientId client = 0;
    std::int32_t qos = 0;
    std::shared_ptr<const Publication> publication;
    bool is_dropped = false;  // too many wait for the client
  };
  std::vector<Given> take_given() { return std::exchange(given_, {}); }

  // Each message that a session is still to receive, and with no client those of QoS 2 that await their release.
  void for_each_message(const std::function<void(std::optional<ClientId>, const Publication&)>& visit) const;

  struct Backlog {
    std::int64_t queued = 0, in_flight = 0;
  };
  Backlog backlog(ClientId client) const;
  bool is_connected(ClientId client) const;
  std::size_t sessions() const { return sessions_.size(); }

 private:
  struct Outgoing {
    PacketId id = 0;
    std::int32_t qos = 0;
    bool is_retained = false;
    bool is_released = false;  // QoS 2: received, and not complete
    std::shared_ptr<const Publication> publication;
  };
  struct Session {
    bool is_connected = true;
    Duration expiry;
    Instant ends = Instant::max();
    std::int32_t receive_maximum = kInFlightMax;
    std::int32_t room = 0;  // for further messages in flight
    std::optional<Will> will;
    Instant will_due = Instant::max();
    PacketId last_id = 0;
    std::deque<Outgoing> in_flight, queued;
    std::map<PacketId, Publication> received;  // of QoS 2, not yet released
    std::vector<std::string> filters;
  };
  using Sessions = std::map<ClientId, Session>;

  MqttReason hand_on(ClientId publisher, const Publication& publication, MqttPackets& out);
  void send(ClientId client, Session& session, std::int32_t qos, bool is_retained,
            const std::shared_ptr<const Publication>& publication, MqttPackets& out);
  // Where a client comes back with a smaller window than it has messages in flight, each acknowledgement makes room for
  // one (Mosquitto's way; the standard would have them wait).
  static void fill_window(ClientId client, Session& session, MqttPackets& out);
  static MqttPacket packet_of(ClientId client, const Outgoing& message);
  void close(ClientId client, Session& session, Instant now);
  void publish_will(ClientId client, Session& session, MqttPackets& out);
  void end(Sessions::iterator session);

  std::int64_t queued_max_;
  std::int64_t changes_ = 0;
  Sessions sessions_;
  TopicTree topics_;
  std::vector<Given> given_;
  RetainedMessages retained_;
};

}  // namespace orrery::pubsub
