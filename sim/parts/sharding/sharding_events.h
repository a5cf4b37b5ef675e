// What directories, shards and routers show of themselves. Positions are those of keyspace.h. A range runs from
// `start` up to, and without, `end`.
#pragma once

#include <cstdint>

#include "base/core/observed.h"
#include "parts/data/shard_map.h"
#include "parts/protocol/operation.h"

namespace orrery::sharding {

// Of a shard, in percent of all data; a router's and the directory's map is as new as its epoch.
inline constexpr Field kShare{"share", ValueType::integer, {}, Shown::as_load, "{}% of the data"};
inline constexpr Field kMapEpoch{"map_epoch", ValueType::integer, {}, Shown::as_epoch};
// Requests that wait for a worker, or for a range to change hands.
inline constexpr Field kWaiting{"waiting", ValueType::integer};

inline constexpr Word kSteady{"steady"}, kGiving{"giving", Standing::undecided}, kTaking{"taking", Standing::undecided};
inline constexpr Word kMovingWords[] = {kSteady, kGiving, kTaking};
inline constexpr Field kMoving{"hand_over", ValueType::name, kMovingWords, Shown::as_text, "{}", Weight::detail};

// The directory, beside the events of parts/data/shard_map.h.
// Its `owner` is the one that the move was for. Only a leaderless ring gives the epoch.
inline constexpr EventOf<RangePlacement> kMoveCancelled{"move_cancelled", Tone::plain, Weight::detail,
                                                        "cancels the migration of range {start}..{end} to {owner}"};
struct RangeToTarget {
  NodeId target = kNoNode;
  std::int64_t start = 0, end = 0;
  ORRERY_FIELDS(target, start, end, _);
};
inline constexpr EventOf<RangeToTarget> kMoveFailed{
    "move_failed", Tone::failing, Weight::story,
    "fails to migrate range {start}..{end}: {target} keeps an orphaned copy until delete_after has passed"};
struct RefusedMove {
  NodeId balancer = kNoNode;
  std::int64_t start = 0, end = 0;
  ORRERY_FIELDS(balancer, start, end, _);
};
inline constexpr EventOf<RefusedMove> kMoveRefused{
    "move_refused", Tone::undecided, Weight::detail,
    "rejects {balancer}'s request to migrate range {start}..{end}: shards busy or map outdated"};

struct SplitRange {
  NodeId owner = kNoNode;
  std::int64_t start = 0, end = 0;
  std::int64_t position = 0;  // where the second half begins
  ORRERY_FIELDS(owner, start, end, position);
};
inline constexpr EventOf<SplitRange> kRangeSplit{"range_split", Tone::plain, Weight::detail,
                                                 "splits {owner}'s range {start}..{end} at {position}"};
struct RefusedSplit {
  NodeId owner = kNoNode;
  std::int64_t start = 0, end = 0;
  ORRERY_FIELDS(owner, start, end, _);
};
inline constexpr EventOf<RefusedSplit> kSplitRefused{"split_refused", Tone::undecided, Weight::detail,
                                                     "cannot split {owner}'s range {start}..{end}"};
struct JumboChunk {
  NodeId owner = kNoNode;
  std::int64_t start = 0, end = 0, megabytes = 0;
  ORRERY_FIELDS(owner, start, end, megabytes);
};
inline constexpr EventOf<JumboChunk> kJumboFound{
    "jumbo_chunk_found", Tone::failing, Weight::story,
    "marks {owner}'s range {start}..{end} as jumbo: it cannot be split, and {megabytes} MB is too large to migrate"};

struct ReshardingBegan {
  std::int64_t chunks_to_move = 0, chunks = 0, percent = 0;
  ORRERY_FIELDS(_, chunks_to_move, chunks, percent);
};
inline constexpr EventOf<ReshardingBegan> kReshardingBegan{
    "resharding_began", Tone::undecided, Weight::story,
    "starts resharding: {chunks_to_move} of {chunks} chunks ({percent}%) must migrate"};
struct ReshardingEnded {
  std::int64_t chunks_moved = 0;
  ORRERY_FIELDS(_, chunks_moved, _, _);
};
inline constexpr EventOf<ReshardingEnded> kReshardingEnded{
    "resharding_ended", Tone::serving, Weight::story, "finishes resharding after migrating {chunks_moved} chunk{s}"};

struct MemberShard {
  NodeId shard = kNoNode;
  ORRERY_FIELDS(shard, _, _, _);
};
inline constexpr EventOf<MemberShard> kShardAdded{"shard_added", Tone::serving, Weight::story,
                                                  "adds {shard} to the cluster"};
inline constexpr EventOf<MemberShard> kShardDrained{"shard_drained", Tone::undecided, Weight::story,
                                                    "starts draining {shard}"};
inline constexpr EventOf<MemberShard> kShardRemoved{"shard_removed", Tone::down, Weight::story,
                                                    "removes the drained {shard} from the cluster"};
struct AbandonedShard {
  NodeId shard = kNoNode;
  std::int64_t chunks = 0;
  std::int64_t epoch = 0;  // by which other shards own all its chunks
  ORRERY_FIELDS(shard, chunks, _, epoch);
};
inline constexpr EventOf<AbandonedShard> kShardAbandoned{
    "shard_abandoned", Tone::failing, Weight::story,
    "abandons {shard} and reassigns its {chunks} chunk{s} without the data"};

// Why an operator's order is not carried out.
enum class Refused : std::int64_t {
  only_the_last_can_go,
  has_data,
  has_none,
  is_the_last,
  has_the_key,
  is_moving,
  is_computed,
  cuts_no_ranges,
  is_no_cut,
  is_last_of_zone,
  is_outside_zone,
  is_jumbo
};
struct RefusedShardOrder {
  NodeId shard = kNoNode;
  std::int64_t key = 0;
  Refused reason = {};
  ORRERY_FIELDS(shard, key, _, reason);
};
inline constexpr EventOf<RefusedShardOrder> kOrderRefused{
    "shard_order_refused", Tone::failing, Weight::story,
    "rejects the admin command for {shard}: {reason|this placement can remove only the last shard|the shard is already "
    "a member|the shard is not a member; use add-shard first|the last remaining shard cannot be removed|the shard "
    "already owns the key or is receiving it|the source or target is busy with another migration|manual moves require "
    "placement ranges or slots|splitting requires range_max and is not possible on Redis|a range already starts at "
    "that key, or the range is migrating|the last shard of a zone cannot be removed|the shard is not in the key's zone|"
    "the chunk is jumbo; set force_jumbo to move it}"};

// A shard.
struct RangeTakenOver {
  NodeId former_owner = kNoNode;  // if the shard knows it
  std::int64_t start = 0, end = 0, epoch = 0;
  ORRERY_FIELDS(former_owner, start, end, epoch);
};
inline constexpr EventOf<RangeTakenOver> kTookOver{"range_taken_over", Tone::in_charge, Weight::detail,
                                                   "starts serving range {start}..{end}, epoch {epoch}"};
struct RangeHandedOver {
  NodeId target = kNoNode;
  std::int64_t start = 0, end = 0;
  Duration pause = {};  // of the requests for the range
  ORRERY_FIELDS(target, start, end, pause);
};
inline constexpr EventOf<RangeHandedOver> kHandedOver{"range_handed_over", Tone::plain, Weight::detail,
                                                      "transfers ownership of range {start}..{end} to {target}"};
inline constexpr EventOf<RangeToTarget> kPaused{
    "range_paused", Tone::paused, Weight::detail,
    "pauses requests for range {start}..{end} during the cutover to {target}"};

struct KeyStored {
  std::int64_t key = 0, position = 0, new_version = 0;
  ORRERY_FIELDS(_, key, position, new_version);
};
// A write is done.
inline constexpr EventOf<KeyStored> kStored{"stored", Tone::plain, Weight::detail,
                                            "writes version {new_version} of key {key}"};

struct KeyHeat {
  std::int64_t position = 0, key = 0;
  std::int64_t percent = 0;  // of the shard's requests; 0 once the key has cooled
  ORRERY_FIELDS(_, position, key, percent);
};
// At least half of a shard's requests are for one key.
inline constexpr EventOf<KeyHeat> kKeyHot{"key_hot", Tone::failing, Weight::story,
                                          "has a hot key: {percent}% of its requests are for key {key}"};
inline constexpr EventOf<KeyHeat> kKeyCooled{"key_cooled", Tone::plain, Weight::detail,
                                             "no longer sees key {key} as a hot key"};

struct MigrationBatch {
  NodeId shard = kNoNode;  // at the other end
  std::int64_t bytes = 0;
  std::int64_t copy = 0, batch = 0;  // together they identify the batch at its sender
  ORRERY_FIELDS(shard, bytes, copy, batch);
};
inline constexpr EventOf<MigrationBatch> kBatchSent{"batch_sent", Tone::plain, Weight::detail,
                                                    "sends a migration batch of {bytes} bytes to {shard}"};
inline constexpr EventOf<MigrationBatch> kBatchReceived{"batch_received", Tone::plain, Weight::detail,
                                                        "applies a migration batch of {bytes} bytes from {shard}"};

struct Misrouted {
  NodeId owner = kNoNode;  // as far as the shard knows
  OperationNumber operation = 0;
  std::int64_t position = 0;
  NodeId client = kNoNode;
  ORRERY_FIELDS(owner, operation, position, client);
};
inline constexpr EventOf<Misrouted> kMisrouted{
    "misrouted", Tone::undecided, Weight::detail,
    "redirects operation {operation} to {owner}, the owner of key position {position}"};

struct RecordsCounted {
  NodeId caller = kNoNode;
  OperationNumber operation = 0;
  std::int64_t count = 0;
  ORRERY_FIELDS(caller, operation, count, _);
};
// A router has asked all shards how many records they have.
inline constexpr EventOf<RecordsCounted> kCounted{"counted", Tone::plain, Weight::detail,
                                                  "counts {count} record{s} across all shards"};

// A router has asked the nodes of a Redis Cluster which master serves each slot.
inline constexpr EventOf<> kTopologyRefreshed{"topology_refreshed", Tone::plain, Weight::detail,
                                              "asks the Redis nodes for the current topology"};

// A node of a Redis Cluster.
struct LargeKeyMove {
  NodeId target = kNoNode;
  std::int64_t megabytes = 0;
  ORRERY_FIELDS(target, megabytes, _, _);
};
// The key is much larger than the others.
inline constexpr EventOf<LargeKeyMove> kLargeKeyMoves{"large_key_moves", Tone::slow, Weight::story,
                                                      "blocks while migrating a key of {megabytes} MB to {target}"};
struct MigrationStall {
  NodeId target = kNoNode;
  Duration duration = {};  // for which the node did nothing else
  ORRERY_FIELDS(target, duration, _, _);
};
inline constexpr EventOf<MigrationStall> kStalled{"keys_migrated", Tone::slow, Weight::detail,
                                                  "finishes a blocking migration of keys to {target}"};

struct AgreedFailure {
  NodeId failed_node = kNoNode;
  ORRERY_FIELDS(failed_node, _, _, _);
};
inline constexpr EventOf<AgreedFailure> kFailureAgreed{"failure_agreed", Tone::failing, Weight::detail,
                                                       "marks {failed_node} as failed: a majority of masters agree"};
struct PromotionAsked {
  NodeId master = kNoNode;
  std::int64_t epoch = 0;
  ORRERY_FIELDS(master, epoch, _, _);
};
inline constexpr EventOf<PromotionAsked> kPromotionAsked{"promotion_asked", Tone::undecided, Weight::story,
                                                         "requests votes to replace {master} as master, epoch {epoch}"};
struct PromotionBarred {
  NodeId master = kNoNode;
  bool has_synchronised = false;
  ORRERY_FIELDS(master, has_synchronised, _, _);
};
inline constexpr EventOf<PromotionBarred> kPromotionBarred{
    "promotion_barred", Tone::failing, Weight::story,
    "cannot replace {master} as master: {has_synchronised|it has not synchronised with it since starting|its data is "
    "too old}"};
struct FailoverPartner {
  NodeId partner = kNoNode;  // the other node of a manual failover
  ORRERY_FIELDS(partner, _, _, _);
};
inline constexpr EventOf<FailoverPartner> kWritesPaused{"writes_paused", Tone::paused, Weight::story,
                                                        "pauses writes until {partner} has caught up and taken over"};
inline constexpr EventOf<FailoverPartner> kFailoverTimedOut{"manual_failover_timed_out", Tone::failing, Weight::story,
                                                            "gives up the manual failover with {partner} after 5 s"};
struct MasterDemoted {
  NodeId master = kNoNode;  // the new one
  std::int64_t writes_lost = 0;
  ORRERY_FIELDS(master, writes_lost, _, _);
};
inline constexpr EventOf<MasterDemoted> kDemoted{"demoted_to_replica", Tone::plain, Weight::story,
                                                 "becomes a replica of {master} without losing a write"};
struct ReplicaPromoted {
  NodeId former_master = kNoNode;
  std::int64_t epoch = 0;
  std::int64_t offset = 0;  // up to which it has that master's stream
  ORRERY_FIELDS(former_master, epoch, offset, _);
};
inline constexpr EventOf<ReplicaPromoted> kPromoted{"promoted", Tone::in_charge, Weight::story,
                                                    "is promoted to master in place of {former_master}, epoch {epoch}"};
struct WriteStreamed {
  std::int64_t offset = 0;
  ORRERY_FIELDS(_, offset, _, _);
};
inline constexpr EventOf<WriteStreamed> kWriteStreamed{"write_streamed", Tone::plain, Weight::detail,
                                                       "streams a write to its replicas at offset {offset}"};
struct SlotsClaimed {
  std::int64_t claimed = 0;
  ORRERY_FIELDS(_, claimed, _, _);
};
inline constexpr EventOf<SlotsClaimed> kSlotsClaimed{"slots_claimed", Tone::undecided, Weight::story,
                                                     "claims {claimed} unserved slot{s}, whose keys may be lost"};
inline constexpr EventOf<MasterDemoted> kWritesLost{
    "writes_lost", Tone::failing, Weight::story,
    "becomes a replica of {master} and discards {writes_lost} unreplicated write{s}"};
inline constexpr EventOf<> kCameBack{"came_back_from_disk", Tone::undecided, Weight::story,
                                     "recovers from disk, and may have lost acknowledged writes"};
inline constexpr EventOf<> kClusterDown{"cluster_down", Tone::failing, Weight::story,
                                        "rejects all requests: a slot has no master, or most masters are unreachable"};
inline constexpr EventOf<> kClusterUp{"cluster_up", Tone::serving, Weight::story, "serves requests again"};

// Orders, beside those of parts/data/shard_map.h; peer: the shard that they are about, value: the key whose range is to
// go there, or to be split before it.
inline constexpr Name kAbandonShard{"abandon-shard"};
inline constexpr Name kMoveRange{"move-range"}, kSplitRange{"split-range"};
inline constexpr Name kForceMoveRange{"force-move-range"};  // move-range with `force_jumbo`
// To a Redis replica; value: the FailoverMode.
inline constexpr Name kClusterFailover{"cluster-failover"};
enum class FailoverMode : std::uint8_t { planned, force, takeover };

}  // namespace orrery::sharding
