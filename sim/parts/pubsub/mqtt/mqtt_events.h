// What an MQTT broker and its clients show of themselves.
#pragma once

#include <cstdint>

#include "base/core/observed.h"
#include "parts/protocol/operation.h"

namespace orrery::pubsub {

// The kind of a message that reports the status of a client.
inline constexpr Name kAnnounce{"announce"};

inline constexpr Word kConnected{"connected"};
inline constexpr Word kConnecting{"connecting", Standing::undecided};
inline constexpr Word kDisplaced{"displaced", Standing::refusing};
inline constexpr Word kConnections[] = {kConnected, kConnecting, kDisplaced};
inline constexpr Field kConnection{"connection", ValueType::name, kConnections};

// What a client heard last of another's state: what that one says when it connects, or its will.
inline constexpr Word kOnline{"online"};
inline constexpr Word kOffline{"offline", Standing::refusing};
inline constexpr Word kAnnouncements[] = {kOnline, kOffline};
inline constexpr Field kAnnounced{"announced", ValueType::name, kAnnouncements};

struct ClientConnected {
  NodeId client = kNoNode;
  bool has_session = false;  // it goes on with its session
  std::int64_t client_id = 0;
  ORRERY_FIELDS(client, has_session, client_id, _);
};
// Of the broker.
inline constexpr EventOf<ClientConnected> kClientConnected{"client_connected", Tone::serving, Weight::detail,
                                                           "accepts a connection from {client}"};

struct SessionMessage {
  NodeId subscriber = kNoNode;  // the node that had the session last
  OperationNumber operation = 0;
  std::int64_t qos = 0;
  std::int64_t client_id = 0;
  ORRERY_FIELDS(subscriber, operation, qos, client_id);
};
// The session of a client has a message of QoS 1 or 2 to come.
inline constexpr EventOf<SessionMessage> kQueued{"session_queued", Tone::plain, Weight::detail,
                                                 "queues message {operation} for {subscriber}"};
// So many wait for the client that this one is dropped.
inline constexpr EventOf<SessionMessage> kNotQueued{"session_full", Tone::failing, Weight::detail,
                                                    "drops message {operation}: the queue for {subscriber} is full"};

struct MessageForwarded {
  NodeId subscriber = kNoNode;
  OperationNumber operation = 0;
  std::int64_t qos = 0;
  bool is_duplicate = false;  // the DUP flag
  ORRERY_FIELDS(subscriber, operation, qos, is_duplicate);
};
// A PUBLISH sets out for a subscriber.
inline constexpr EventOf<MessageForwarded> kMessageForwarded{
    "message_forwarded", Tone::plain, Weight::detail,
    "{is_duplicate|sends|resends} message {operation} to {subscriber} at QoS {qos}"};

struct SessionTakenOver {
  NodeId client = kNoNode;  // whose connection ends
  std::int64_t client_id = 0;
  ORRERY_FIELDS(client, _, client_id, _);
};
inline constexpr EventOf<SessionTakenOver> kTakenOver{
    "taken_over", Tone::failing, Weight::story, "disconnects {client}: another connection uses the same client ID"};

struct ClientLost {
  NodeId client = kNoNode;
  ORRERY_FIELDS(client, _, _, _);
};
inline constexpr EventOf<ClientLost> kConnectionLost{"connection_lost", Tone::failing, Weight::story,
                                                     "loses its connection to {client}: keep-alive timeout or reset"};

struct SessionsSaved {
  std::int64_t sessions = 0;
  bool is_final = false;  // the last save before the broker exits
  ORRERY_FIELDS(_, sessions, is_final, _);
};
// With persistence: a save is on disk.
inline constexpr EventOf<SessionsSaved> kSessionsSaved{"sessions_saved", Tone::plain, Weight::detail,
                                                       "saves {sessions} session{s} and the retained messages to disk"};

struct SessionsRestored {
  std::int64_t sessions = 0;
  ORRERY_FIELDS(_, sessions, _, _);
};
inline constexpr EventOf<SessionsRestored> kSessionsRestored{
    "sessions_restored", Tone::serving, Weight::story,
    "restores {sessions} session{s} and the retained messages from disk"};

}  // namespace orrery::pubsub
