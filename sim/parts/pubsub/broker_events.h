// What brokers and consumers of topics show of themselves.
#pragma once

#include <cstdint>

#include "base/core/observed.h"
#include "parts/events/consumer_events.h"
#include "parts/kit/store_operations.h"
#include "parts/pubsub/kafka/assignment.h"

namespace orrery::pubsub {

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

// Reads the partition of any event below that has a field of that name.
struct OfPartition {
  std::int32_t partition = 0;
  ORRERY_FIELDS(_, partition, _, _);
};

struct PartitionLed {
  std::int32_t partition = 0;
  std::int64_t epoch = 0;
  std::int64_t log_end = 0;
  ORRERY_FIELDS(_, partition, epoch, log_end);
};
// A broker leads a partition from now on.
inline constexpr EventOf<PartitionLed> kPartitionLed{"partition_led", Tone::in_charge, Weight::story,
                                                     "leads partition {partition} in epoch {epoch}"};

// The controller's response to elect-preferred-leaders, if nothing changes.
inline constexpr EventOf<> kLeadersUnchanged{
    "leaders_unchanged", Tone::undecided, Weight::story,
    "reports that no partition moves: each preferred replica already leads, or is not in sync"};

struct CoordinatorElected {
  std::int64_t epoch = 0;
  ORRERY_FIELDS(_, epoch, _, _);
};
// It leads the partition in which brokers keep what they coordinate.
inline constexpr EventOf<CoordinatorElected> kCoordinates{"coordinates", Tone::in_charge, Weight::story,
                                                          "becomes the group coordinator in epoch {epoch}"};

struct MessageStored {
  NodeId producer = kNoNode;  // who published it there
  OperationNumber operation = 0;
  LogPlace place = {};
  NodeId client = kNoNode;
  ORRERY_FIELDS(producer, operation, place, client);
};
// A leader has a message in its log.
inline constexpr EventOf<MessageStored> kMessageStored{"message_stored", Tone::plain, Weight::detail,
                                                       "appends {producer}'s message {operation} to its log"};

struct MessageReceived {
  NodeId producer = kNoNode;
  OperationNumber operation = 0;
  std::int64_t message_id = 0;
  std::int64_t key = 0;
  ORRERY_FIELDS(producer, operation, message_id, key);
};
// Precedes message_stored for a message from a relay, service or consumer.
inline constexpr EventOf<MessageReceived> kMessageReceived{
    "message_received", Tone::plain, Weight::detail,
    "receives a message for key {key} from {producer}, caused by operation {operation}"};

struct MessageConfirmed {
  NodeId broker = kNoNode;
  OperationNumber operation = 0;
  std::int64_t message_id = 0;
  ORRERY_FIELDS(broker, operation, message_id, _);
};
// Such a message counts as published. Its producer records this, or the broker that responds to a request.
inline constexpr EventOf<MessageConfirmed> kMessageConfirmed{
    "message_confirmed", Tone::plain, Weight::detail,
    "confirms that {broker} has the message caused by operation {operation}"};

struct MessagesDeleted {
  std::int32_t partition = 0;
  std::int64_t messages = 0;
  std::int64_t log_start = 0;  // the offset of the first that is left
  ORRERY_FIELDS(_, partition, messages, log_start);
};
// They are older than the topic keeps them, whoever has read them.
inline constexpr EventOf<MessagesDeleted> kMessagesDeleted{
    "messages_deleted", Tone::plain, Weight::detail,
    "deletes {messages} expired message{s} from partition {partition}"};

struct PartitionTruncated {
  std::int32_t partition = 0;
  std::int64_t records = 0;  // that are dropped
  std::int64_t log_end = 0;  // the new one
  ORRERY_FIELDS(_, partition, records, log_end);
};
// A follower drops the end of its log: the leader of a later epoch does not have it.
inline constexpr EventOf<PartitionTruncated> kLogCut{
    "log_cut", Tone::failing, Weight::story,
    "truncates {records} record{s} from partition {partition} to match the new leader"};

struct WatermarkAdvanced {
  std::int32_t partition = 0;
  std::int64_t high_watermark = 0;
  ORRERY_FIELDS(_, partition, high_watermark, _);
};
// Every copy that is in sync has the log up to here.
inline constexpr EventOf<WatermarkAdvanced> kCommittedTo{
    "committed_to", Tone::plain, Weight::detail,
    "advances the high watermark of partition {partition} to {high_watermark}"};

struct InSyncChanged {
  std::int32_t partition = 0;
  std::int64_t replicas = 0;  // in sync, the leader included
  ORRERY_FIELDS(_, partition, replicas, _);
};
// The controller has agreed on who is in sync.
inline constexpr EventOf<InSyncChanged> kInSyncChanged{"in_sync_changed", Tone::plain, Weight::detail,
                                                       "has {replicas} in-sync replica{s} for partition {partition}"};

// From here to offsets_expired: of the coordinator of a consumer group.
struct RebalanceBegan {
  NodeId group = kNoNode;       // its first node
  std::int64_t generation = 0;  // that ends
  ORRERY_FIELDS(group, generation, _, _);
};
inline constexpr EventOf<RebalanceBegan> kRebalanceBegan{"rebalance_began", Tone::undecided, Weight::story,
                                                         "starts a rebalance after generation {generation}"};

struct RebalanceEnded {
  NodeId group = kNoNode;  // its first node
  std::int64_t generation = 0;
  std::int64_t members = 0;
  Duration duration = {};
  ORRERY_FIELDS(group, generation, members, duration);
};
inline constexpr EventOf<RebalanceEnded> kRebalanceEnded{
    "rebalance_ended", Tone::serving, Weight::story,
    "completes the rebalance: generation {generation} has {members} member{s}"};

struct MemberEvicted {
  NodeId member = kNoNode;      // if the coordinator knows its node
  std::int64_t generation = 0;  // that it was of
  ORRERY_FIELDS(member, generation, _, _);
};
inline constexpr EventOf<MemberEvicted> kMemberEvicted{"member_evicted", Tone::failing, Weight::story,
                                                       "evicts {member} from its group: session timeout"};

struct CommitRefused {
  NodeId member = kNoNode;
  std::int64_t generation = 0;  // that the member believes in
  std::int64_t current_generation = 0;
  ORRERY_FIELDS(member, generation, current_generation, _);
};
inline constexpr EventOf<CommitRefused> kCommitRefused{"commit_refused", Tone::failing, Weight::story,
                                                       "rejects {member}'s offset commit: the group has rebalanced"};

struct OffsetCommitted {
  NodeId member = kNoNode;
  std::int64_t generation = 0;
  LogPlace place = {};     // from which the group goes on
  NodeId group = kNoNode;  // its first node
  ORRERY_FIELDS(member, generation, place, group);
};
inline constexpr EventOf<OffsetCommitted> kOffsetCommitted{"offset_committed", Tone::plain, Weight::detail,
                                                           "commits {member}'s offset"};

struct OffsetsExpired {
  NodeId group = kNoNode;  // its first node
  std::int64_t offsets = 0;
  ORRERY_FIELDS(group, offsets, _, _);
};
// The group has had no members for `offsets_retention`.
inline constexpr EventOf<OffsetsExpired> kOffsetsExpired{
    "offsets_expired", Tone::failing, Weight::story,
    "deletes {offsets} expired offset{s}: the group of {group} stayed empty"};

struct TransactionReached {
  NodeId producer = kNoNode;
  std::int32_t partition = 0;
  LogPlace place = {};
  ORRERY_FIELDS(producer, partition, place, _);
};
// A leader has the first message of a producer's transaction.
inline constexpr EventOf<TransactionReached> kTransactionReached{
    "transaction_reached", Tone::undecided, Weight::detail,
    "appends the first message of {producer}'s transaction to partition {partition}"};

struct TransactionMarked {
  NodeId producer = kNoNode;
  std::int32_t partition = 0;
  LogPlace place = {};  // of the marker
  bool is_committed = false;
  ORRERY_FIELDS(producer, partition, place, is_committed);
};
// The transaction is over there.
inline constexpr EventOf<TransactionMarked> kTransactionMarked{
    "transaction_marked", Tone::plain, Weight::detail,
    "marks {producer}'s transaction in partition {partition} as {is_committed|aborted|committed}"};

struct ProducerBegan {
  NodeId producer = kNoNode;
  std::int64_t epoch = 0;
  ORRERY_FIELDS(producer, epoch, _, _);
};
// Of the coordinator: a producer of transactions begins, and nothing of an earlier life of it is open any more.
inline constexpr EventOf<ProducerBegan> kProducerBegan{
    "producer_began", Tone::plain, Weight::detail, "registers {producer} as a transactional producer, epoch {epoch}"};

struct TransactionDecided {
  NodeId producer = kNoNode;
  std::int64_t partitions = 0;  // that it has written to
  Duration duration = {};       // how long it was open
  std::int64_t number = 0;      // of the transaction
  ORRERY_FIELDS(producer, partitions, duration, number);
};
// Of the coordinator: from now on it holds, everywhere or nowhere. A later coordinator may say it again.
inline constexpr EventOf<TransactionDecided> kTransactionCommitted{
    "transaction_committed", Tone::serving, Weight::detail, "commits {producer}'s transaction"};
inline constexpr EventOf<TransactionDecided> kTransactionAborted{
    "transaction_aborted", Tone::failing, Weight::story,
    "aborts {producer}'s transaction, which was abandoned or timed out"};

inline constexpr Word kConsuming{"consuming"};
inline constexpr Word kJoining{"joining", Standing::undecided};
inline constexpr Word kOutside{"outside", Standing::refusing};
inline constexpr Word kMemberships[] = {kConsuming, kJoining, kOutside};
// Of a consumer in its group. outside: it has left because its work took too long, or was left behind.
inline constexpr Field kMembership{"membership", ValueType::name, kMemberships};
inline constexpr Field kGeneration{"generation", ValueType::integer, {}, Shown::as_epoch};
// Committed messages of its partitions that it has not begun, as far as it knows.
inline constexpr Field kLag{"lag", ValueType::integer, {}, Shown::as_load, "lag {}"};

struct PartitionTaken {
  NodeId coordinator = kNoNode;
  std::int32_t partition = 0;
  std::int64_t generation = 0;
  std::int64_t offset = 0;  // from which it goes on; -1: whatever comes next
  ORRERY_FIELDS(coordinator, partition, generation, offset);
};
inline constexpr EventOf<PartitionTaken> kPartitionTaken{
    "partition_taken", Tone::serving, Weight::detail, "is assigned partition {partition} in generation {generation}"};

struct PartitionGivenUp {
  std::int32_t partition = 0;
  std::int64_t generation = 0;  // in which it had the partition
  ORRERY_FIELDS(_, partition, generation, _);
};
inline constexpr EventOf<PartitionGivenUp> kPartitionGivenUp{"partition_given_up", Tone::undecided, Weight::detail,
                                                             "releases partition {partition}"};

struct OffsetOutOfRange {
  std::int32_t partition = 0;
  std::int64_t skipped = 0;  // messages
  std::int64_t offset = 0;   // from which it goes on
  ORRERY_FIELDS(_, partition, skipped, offset);
};
// Where it was to go on the topic has deleted the messages.
inline constexpr EventOf<OffsetOutOfRange> kOffsetOutOfRange{
    "offset_out_of_range", Tone::failing, Weight::story,
    "skips {skipped} message{s} of partition {partition}: its offset is past retention"};

struct OffsetReset {
  NodeId coordinator = kNoNode;
  std::int32_t partition = 0;
  bool is_latest = false;   // `start_from: latest`
  std::int64_t offset = 0;  // that has expired
  ORRERY_FIELDS(coordinator, partition, is_latest, offset);
};
// Precedes partition_taken.
inline constexpr EventOf<OffsetReset> kOffsetReset{
    "offset_reset", Tone::failing, Weight::story,
    "{is_latest|returns to the start|skips to the end} of partition {partition}: its offset {offset} has expired"};

// It has published what came of a message, in a transaction: done when that is committed.
inline constexpr EventOf<consuming::MessageDone> kResultPublished{
    "result_published", Tone::plain, Weight::detail, "publishes the result of {client}'s message {operation}"};

struct TransactionAbandoned {
  std::int64_t results = 0;
  ORRERY_FIELDS(_, results, _, _);
};
// It has lost its leadership. The transaction still counts if its commit was already requested.
inline constexpr EventOf<TransactionAbandoned> kTransactionAbandoned{
    "transaction_abandoned", Tone::undecided, Weight::detail, "abandons its open transaction with {results} result{s}"};

struct PollIntervalExceeded {
  std::int64_t messages = 0;  // that are left of the work
  ORRERY_FIELDS(_, messages, _, _);
};
// The work that it has begun takes longer than a member may stay away.
inline constexpr EventOf<PollIntervalExceeded> kPollIntervalExceeded{
    "poll_interval_exceeded", Tone::failing, Weight::story, "leaves its group: processing exceeded max_poll_interval"};

}  // namespace orrery::pubsub
