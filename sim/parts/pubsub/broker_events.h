// What brokers and consumers of topics show of themselves. A place is a partition and an offset in one number:
// offset * 1000 + partition.
#pragma once

#include <cstdint>

#include "base/core/observed.h"
#include "parts/kit/store_operations.h"
#include "parts/pubsub/kafka/assignment.h"

namespace orrery::pubsub {

inline constexpr std::int32_t kPartitionsMax = 999;
constexpr std::int64_t place_of(std::int32_t partition, std::int64_t offset) { return offset * 1000 + partition; }
constexpr std::int32_t partition_in(std::int64_t place) { return static_cast<std::int32_t>(place % 1000); }
constexpr std::int64_t offset_in(std::int64_t place) { return place / 1000; }

inline constexpr Name kElectPreferredLeaders{"elect-preferred-leaders"};  // an admin command
inline constexpr Name kAddPartitions{"add-partitions"};  // an operator's order; its value: how many there shall be
using store_operations::kPublish;                        // a client's operation; ok: it is kept as `acks` asks for

inline constexpr Word kLeading{"leading", Standing::in_charge};
inline constexpr Word kCopying{"copying"};
inline constexpr Word kLagging{"lagging", Standing::undecided};
inline constexpr Word kBrokerRoles[] = {kLeading, kCopying, kLagging};
// Whether it leads a partition, and if not, whether it is in sync with all that it copies.
inline constexpr Field kBrokerRole{"broker_role", ValueType::name, kBrokerRoles};
inline constexpr Field kPartitionsLed{"partitions_led"};

// A broker leads a partition from now on. a: partition, b: epoch, c: the end of its log.
inline constexpr DomainEvent kPartitionLed{"partition_led", Tone::in_charge, Weight::story,
                                           "leads partition {a} in epoch {b}"};
// The controller's response to elect-preferred-leaders, if nothing changes.
inline constexpr DomainEvent kLeadersUnchanged{
    "leaders_unchanged", Tone::undecided, Weight::story,
    "reports that no partition moves: each preferred replica already leads, or is not in sync"};
// It leads the partition in which brokers keep what they coordinate. a: epoch.
inline constexpr DomainEvent kCoordinates{"coordinates", Tone::in_charge, Weight::story,
                                          "becomes the group coordinator in epoch {a}"};
// A leader has a message in its log. peer: who published it there, a: the client's operation, b: its place, c: the
// client.
inline constexpr DomainEvent kMessageStored{"message_stored", Tone::plain, Weight::detail,
                                            "appends {peer}'s message {op} to its log"};
// Precedes message_stored for a message from a relay, service or consumer. peer: the producer, a: the client's
// operation, b: its message_id, c: its key.
inline constexpr DomainEvent kMessageReceived{"message_received", Tone::plain, Weight::detail,
                                              "receives a message for key {c} from {peer}, caused by operation {op}"};
// Such a message counts as published. Its producer records this, or the broker that responds to a request. peer: the
// broker, a and b as in message_received.
inline constexpr DomainEvent kMessageConfirmed{"message_confirmed", Tone::plain, Weight::detail,
                                               "confirms that {peer} has the message caused by operation {op}"};
// They are older than the topic keeps them, whoever has read them. a: partition, b: how many, c: the offset of the
// first that is left.
inline constexpr DomainEvent kMessagesDeleted{"messages_deleted", Tone::plain, Weight::detail,
                                              "deletes {b} expired message{s} from partition {a}"};
// A follower drops the end of its log: the leader of a later epoch does not have it. a: partition, b: records dropped,
// c: the new end.
inline constexpr DomainEvent kLogCut{"log_cut", Tone::failing, Weight::story,
                                     "truncates {b} record{s} from partition {a} to match the new leader"};
// Every copy that is in sync has the log up to here. a: partition, b: the high watermark.
inline constexpr DomainEvent kCommittedTo{"committed_to", Tone::plain, Weight::detail,
                                          "advances the high watermark of partition {a} to {b}"};
// The controller has agreed on who is in sync. a: partition, b: how many are, the leader included.
inline constexpr DomainEvent kInSyncChanged{"in_sync_changed", Tone::plain, Weight::detail,
                                            "has {b} in-sync replica{s} for partition {a}"};

// Of the coordinator of a consumer group. peer: a member, or the first node of the group.
// a: the generation that ends.
inline constexpr DomainEvent kRebalanceBegan{"rebalance_began", Tone::undecided, Weight::story,
                                             "starts a rebalance after generation {a}"};
// a: generation, b: members, c: how long the rebalance took, in nanoseconds.
inline constexpr DomainEvent kRebalanceEnded{"rebalance_ended", Tone::serving, Weight::story,
                                             "completes the rebalance: generation {a} has {b} member{s}"};
// a: the generation that it was of.
inline constexpr DomainEvent kMemberEvicted{"member_evicted", Tone::failing, Weight::story,
                                            "evicts {peer} from its group: session timeout"};
// peer: the member, a: the generation that it believes in, b: the one at hand.
inline constexpr DomainEvent kCommitRefused{"commit_refused", Tone::failing, Weight::story,
                                            "rejects {peer}'s offset commit: the group has rebalanced"};
// peer: the member, a: generation, b: the place from which the group goes on, c: the first node of the group.
inline constexpr DomainEvent kOffsetCommitted{"offset_committed", Tone::plain, Weight::detail,
                                              "commits {peer}'s offset"};
// The group has had no members for `offsets_retention`. peer: its first node, a: the number of offsets.
inline constexpr DomainEvent kOffsetsExpired{"offsets_expired", Tone::failing, Weight::story,
                                             "deletes {a} expired offset{s}: the group of {peer} stayed empty"};

// A leader has the first message of a producer's transaction. peer: the producer, a: partition, b: its place.
inline constexpr DomainEvent kTransactionReached{"transaction_reached", Tone::undecided, Weight::detail,
                                                 "appends the first message of {peer}'s transaction to partition {a}"};
// The transaction is over there. peer: the producer, a: partition, b: the place of the marker, c: 1 where it holds.
inline constexpr DomainEvent kTransactionMarked{"transaction_marked", Tone::plain, Weight::detail,
                                                "marks {peer}'s transaction in partition {a} as {c|aborted|committed}"};
// Of the coordinator: a producer of transactions begins, and nothing of an earlier life of it is open any more. peer:
// the producer, a: its epoch.
inline constexpr DomainEvent kProducerBegan{"producer_began", Tone::plain, Weight::detail,
                                            "registers {peer} as a transactional producer, epoch {a}"};
// Of the coordinator: from now on it holds, everywhere or nowhere. peer: the producer, a: partitions that it has
// written to, b: how long it was open, in nanoseconds, c: its number; a later coordinator may say it again.
inline constexpr DomainEvent kTransactionCommitted{"transaction_committed", Tone::serving, Weight::detail,
                                                   "commits {peer}'s transaction"};
inline constexpr DomainEvent kTransactionAborted{"transaction_aborted", Tone::failing, Weight::story,
                                                 "aborts {peer}'s transaction, which was abandoned or timed out"};

inline constexpr Word kConsuming{"consuming"};
inline constexpr Word kJoining{"joining", Standing::undecided};
inline constexpr Word kOutside{"outside", Standing::refusing};
inline constexpr Word kMemberships[] = {kConsuming, kJoining, kOutside};
// Of a consumer in its group. outside: it has left because its work took too long, or was left behind.
inline constexpr Field kMembership{"membership", ValueType::name, kMemberships};
inline constexpr Field kGeneration{"generation", ValueType::integer, {}, Shown::as_epoch};
// Committed messages of its partitions that it has not begun, as far as it knows.
inline constexpr Field kLag{"lag", ValueType::integer, {}, Shown::as_load, "lag {}"};

// peer: the coordinator, a: partition, b: generation, c: the offset from which it goes on; -1: whatever comes next.
inline constexpr DomainEvent kPartitionTaken{"partition_taken", Tone::serving, Weight::detail,
                                             "is assigned partition {a} in generation {b}"};
// a: partition, b: the generation in which it had it.
inline constexpr DomainEvent kPartitionGivenUp{"partition_given_up", Tone::undecided, Weight::detail,
                                               "releases partition {a}"};
// Where it was to go on the topic has deleted the messages. a: partition, b: how many it passes by, c: from where it
// goes on.
inline constexpr DomainEvent kOffsetOutOfRange{"offset_out_of_range", Tone::failing, Weight::story,
                                               "skips {b} message{s} of partition {a}: its offset is past retention"};
// Precedes partition_taken. peer: the coordinator, a: partition, b: 1 for `start_from: latest`, c: the expired offset.
inline constexpr DomainEvent kOffsetReset{
    "offset_reset", Tone::failing, Weight::story,
    "{b|returns to the start|skips to the end} of partition {a}: its offset {c} has expired"};
// It has published what came of a message, in a transaction: done when that is committed. As message_done.
inline constexpr DomainEvent kResultPublished{"result_published", Tone::plain, Weight::detail,
                                              "publishes the result of {peer}'s message {op}"};
// It has lost its leadership. The transaction still counts if its commit was already requested. a: its results.
inline constexpr DomainEvent kTransactionAbandoned{"transaction_abandoned", Tone::undecided, Weight::detail,
                                                   "abandons its open transaction with {a} result{s}"};
// The work that it has begun takes longer than a member may stay away. a: messages that are left of it.
inline constexpr DomainEvent kPollIntervalExceeded{"poll_interval_exceeded", Tone::failing, Weight::story,
                                                   "leaves its group: processing exceeded max_poll_interval"};

}  // namespace orrery::pubsub
