// What an MQTT broker and its clients show of themselves.
#pragma once

#include "base/core/observed.h"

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

// Of the broker; peer: the client, a: 1 where it goes on with its session, b: its name.
inline constexpr DomainEvent kClientConnected{"client_connected", Tone::serving, Weight::detail,
                                              "accepts a connection from {peer}"};
// The session of a client has a message of QoS 1 or 2 to come. peer: the node that had the session last, a: the
// client's operation, b: the QoS, c: the name of the session's client.
inline constexpr DomainEvent kQueued{"session_queued", Tone::plain, Weight::detail, "queues message {op} for {peer}"};
// So many wait for the client that this one is dropped. As session_queued.
inline constexpr DomainEvent kNotQueued{"session_full", Tone::failing, Weight::detail,
                                        "drops message {op}: the queue for {peer} is full"};
// A PUBLISH sets out for a subscriber. peer: its node, a: the client's operation, b: the QoS, c: 1 with the DUP flag.
inline constexpr DomainEvent kMessageForwarded{"message_forwarded", Tone::plain, Weight::detail,
                                               "{c|sends|resends} message {op} to {peer} at QoS {b}"};
// peer: the node whose connection ends, b: the client's name.
inline constexpr DomainEvent kTakenOver{"taken_over", Tone::failing, Weight::story,
                                        "disconnects {peer}: another connection uses the same client ID"};
inline constexpr DomainEvent kConnectionLost{"connection_lost", Tone::failing, Weight::story,
                                             "loses its connection to {peer}: keep-alive timeout or reset"};
// With persistence: a save is on disk. a: sessions, b: 1 if it is the last one before the broker exits.
inline constexpr DomainEvent kSessionsSaved{"sessions_saved", Tone::plain, Weight::detail,
                                            "saves {a} session{s} and the retained messages to disk"};
// a: sessions.
inline constexpr DomainEvent kSessionsRestored{"sessions_restored", Tone::serving, Weight::story,
                                               "restores {a} session{s} and the retained messages from disk"};

}  // namespace orrery::pubsub
