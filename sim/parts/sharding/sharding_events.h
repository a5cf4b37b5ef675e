// What directories, shards and routers show of themselves. Positions are those of keyspace.h, `a` up to, and without,
// `b`.
#pragma once

#include "base/core/observed.h"
#include "parts/data/shard_map.h"

namespace orrery::sharding {

// Of a shard, in percent of all data; a router's and the directory's map is as new as its epoch.
inline constexpr Field kShare{"share", ValueType::integer, {}, Shown::as_load, "{}% of the data"};
inline constexpr Field kMapEpoch{"map_epoch", ValueType::integer, {}, Shown::as_epoch};
// Requests that wait for a worker, or for a range to change hands.
inline constexpr Field kWaiting{"waiting", ValueType::integer};

inline constexpr Word kSteady{"steady"}, kGiving{"giving", Standing::undecided}, kTaking{"taking", Standing::undecided};
inline constexpr Word kMovingWords[] = {kSteady, kGiving, kTaking};
inline constexpr Field kMoving{"hand_over", ValueType::name, kMovingWords, Shown::as_text, "{}", Weight::detail};

// The directory, beside the events of parts/data/shard_map.h: peer: a shard, c: the epoch from which it holds.
inline constexpr DomainEvent kMoveCancelled{"move_cancelled", Tone::plain, Weight::detail,
                                            "cancels the migration of range {a}..{b} to {peer}"};
inline constexpr DomainEvent kMoveFailed{
    "move_failed", Tone::failing, Weight::story,
    "fails to migrate range {a}..{b}: {peer} keeps an orphaned copy until delete_after has passed"};
// peer: the balancer that asked for it.
inline constexpr DomainEvent kMoveRefused{
    "move_refused", Tone::undecided, Weight::detail,
    "rejects {peer}'s request to migrate range {a}..{b}: shards busy or map outdated"};
// peer: the owner, c: where the second half begins.
inline constexpr DomainEvent kRangeSplit{"range_split", Tone::plain, Weight::detail,
                                         "splits {peer}'s range {a}..{b} at {c}"};
inline constexpr DomainEvent kSplitRefused{"split_refused", Tone::undecided, Weight::detail,
                                           "cannot split {peer}'s range {a}..{b}"};
// c: its size in MB.
inline constexpr DomainEvent kJumboFound{
    "jumbo_chunk_found", Tone::failing, Weight::story,
    "marks {peer}'s range {a}..{b} as jumbo: it cannot be split, and {c} MB is too large to migrate"};
// a: pieces that are to move, b: of how many, c: the share in percent.
inline constexpr DomainEvent kReshardingBegan{"resharding_began", Tone::undecided, Weight::story,
                                              "starts resharding: {a} of {b} chunks ({c}%) must migrate"};
inline constexpr DomainEvent kReshardingEnded{"resharding_ended", Tone::serving, Weight::story,
                                              "finishes resharding after migrating {a} chunk{s}"};
inline constexpr DomainEvent kShardAdded{"shard_added", Tone::serving, Weight::story, "adds {peer} to the cluster"};
inline constexpr DomainEvent kShardDrained{"shard_drained", Tone::undecided, Weight::story, "starts draining {peer}"};
inline constexpr DomainEvent kShardRemoved{"shard_removed", Tone::down, Weight::story,
                                           "removes the drained {peer} from the cluster"};
// c: the epoch by which others have all its pieces.
inline constexpr DomainEvent kShardAbandoned{"shard_abandoned", Tone::failing, Weight::story,
                                             "abandons {peer} and reassigns its {a} chunk{s} without the data"};
// Why an operator's order is not carried out; c of the event.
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
inline constexpr DomainEvent kOrderRefused{
    "shard_order_refused", Tone::failing, Weight::story,
    "rejects the admin command for {peer}: {c|this placement can remove only the last shard|the shard is already a "
    "member|the shard is not a member; use add-shard first|the last remaining shard cannot be removed|the shard "
    "already owns the key or is receiving it|the source or target is busy with another migration|manual moves require "
    "placement ranges or slots|splitting requires range_max and is not possible on Redis|a range already starts "
    "at that key, or the range is migrating|the last shard of a zone cannot be removed|the shard is not in the "
    "key's zone|the chunk is jumbo; set force_jumbo to move it}"};

// A shard: c is the epoch, of `released` the time for which the range was paused.
inline constexpr DomainEvent kTookOver{"range_taken_over", Tone::in_charge, Weight::detail,
                                       "starts serving range {a}..{b}, epoch {c}"};
inline constexpr DomainEvent kHandedOver{"range_handed_over", Tone::plain, Weight::detail,
                                         "transfers ownership of range {a}..{b} to {peer}"};
inline constexpr DomainEvent kPaused{"range_paused", Tone::paused, Weight::detail,
                                     "pauses requests for range {a}..{b} during the cutover to {peer}"};
// A write is done: a: the key, b: its position, c: the version that it has made.
inline constexpr DomainEvent kStored{"stored", Tone::plain, Weight::detail, "writes version {c} of key {a}"};
// Half of a shard's requests and more are for one key. a: its position, b: the key, c: the share in percent.
inline constexpr DomainEvent kKeyHot{"key_hot", Tone::failing, Weight::story,
                                     "has a hot key: {c}% of its requests are for key {b}"};
inline constexpr DomainEvent kKeyCooled{"key_cooled", Tone::plain, Weight::detail,
                                        "no longer sees key {b} as a hot key"};
// a: bytes, b: the copy, c: the batch.
inline constexpr DomainEvent kBatchSent{"batch_sent", Tone::plain, Weight::detail,
                                        "sends a migration batch of {a} bytes to {peer}"};
inline constexpr DomainEvent kBatchReceived{"batch_received", Tone::plain, Weight::detail,
                                            "applies a migration batch of {a} bytes from {peer}"};
// a: the client's operation, b: the position, c: the client. peer: who has it, as far as the shard knows.
inline constexpr DomainEvent kMisrouted{"misrouted", Tone::undecided, Weight::detail,
                                        "redirects operation {op} to {peer}, the owner of key position {b}"};

// A router has asked all shards how many records they have. a: the client's operation, b: the sum.
inline constexpr DomainEvent kCounted{"counted", Tone::plain, Weight::detail, "counts {b} record{s} across all shards"};

// A router has asked the nodes of a Redis Cluster which master serves each slot.
inline constexpr DomainEvent kTopologyRefreshed{"topology_refreshed", Tone::plain, Weight::detail,
                                                "asks the Redis nodes for the current topology"};

// A node of a Redis Cluster. a: the size in MB of a key that is much larger than the others.
inline constexpr DomainEvent kLargeKeyMoves{"large_key_moves", Tone::slow, Weight::story,
                                            "blocks while migrating a key of {a} MB to {peer}"};
// a: how long it did nothing else, in nanoseconds.
inline constexpr DomainEvent kStalled{"keys_migrated", Tone::slow, Weight::detail,
                                      "finishes a blocking migration of keys to {peer}"};
inline constexpr DomainEvent kFailureAgreed{"failure_agreed", Tone::failing, Weight::detail,
                                            "marks {peer} as failed: a majority of masters agree"};
inline constexpr DomainEvent kPromotionAsked{"promotion_asked", Tone::undecided, Weight::story,
                                             "requests votes to replace {peer} as master, epoch {a}"};
inline constexpr DomainEvent kPromotionBarred{
    "promotion_barred", Tone::failing, Weight::story,
    "cannot replace {peer} as master: {a|it has not synchronised with it since starting|its data is too old}"};
inline constexpr DomainEvent kWritesPaused{"writes_paused", Tone::paused, Weight::story,
                                           "pauses writes until {peer} has caught up and taken over"};
inline constexpr DomainEvent kFailoverTimedOut{"manual_failover_timed_out", Tone::failing, Weight::story,
                                               "gives up the manual failover with {peer} after 5 s"};
inline constexpr DomainEvent kDemoted{"demoted_to_replica", Tone::plain, Weight::story,
                                      "becomes a replica of {peer} without losing a write"};
// b: the offset up to which it has that master's stream.
inline constexpr DomainEvent kPromoted{"promoted", Tone::in_charge, Weight::story,
                                       "is promoted to master in place of {peer}, epoch {a}"};
inline constexpr DomainEvent kWriteStreamed{"write_streamed", Tone::plain, Weight::detail,
                                            "streams a write to its replicas at offset {a}"};
inline constexpr DomainEvent kSlotsClaimed{"slots_claimed", Tone::undecided, Weight::story,
                                           "claims {a} unserved slot{s}, whose keys may be lost"};
inline constexpr DomainEvent kWritesLost{"writes_lost", Tone::failing, Weight::story,
                                         "becomes a replica of {peer} and discards {a} unreplicated write{s}"};
inline constexpr DomainEvent kCameBack{"came_back_from_disk", Tone::undecided, Weight::story,
                                       "recovers from disk, and may have lost acknowledged writes"};
inline constexpr DomainEvent kClusterDown{
    "cluster_down", Tone::failing, Weight::story,
    "rejects all requests: a slot has no master, or most masters are unreachable"};
inline constexpr DomainEvent kClusterUp{"cluster_up", Tone::serving, Weight::story, "serves requests again"};

// Orders, beside those of parts/data/shard_map.h; peer: the shard that they are about, value: the key whose range is to
// go there, or to be split before it.
inline constexpr Name kAbandonShard{"abandon-shard"};
inline constexpr Name kMoveRange{"move-range"}, kSplitRange{"split-range"};
inline constexpr Name kForceMoveRange{"force-move-range"};  // move-range with `force_jumbo`
// To a Redis replica; value: the FailoverMode.
inline constexpr Name kClusterFailover{"cluster-failover"};
enum class FailoverMode : std::uint8_t { planned, force, takeover };

}  // namespace orrery::sharding
