// What directories, shards and routers show of themselves. Positions are those of keyspace.h, `a` up to, and without,
// `b`.
#pragma once

#include "core/observed.h"
#include "services/data/shard_map.h"

namespace orrery::sharding {

// Of a shard, in percent of all data; a router's and the directory's map is as new as its epoch.
inline constexpr Field kShare{"share", ValueType::integer, {}, Shown::as_load, "{}% of the data"};
inline constexpr Field kMapEpoch{"map_epoch", ValueType::integer, {}, Shown::as_epoch};
// Requests that wait for a worker, or for a range to change hands.
inline constexpr Field kWaiting{"waiting", ValueType::integer};

inline constexpr Word kSteady{"steady"}, kGiving{"giving", Standing::undecided}, kTaking{"taking", Standing::undecided};
inline constexpr Word kMovingWords[] = {kSteady, kGiving, kTaking};
inline constexpr Field kMoving{"hand_over", ValueType::name, kMovingWords, Shown::as_text, "{}", Weight::detail};

// The directory, beside the events of services/data/shard_map.h: peer: a shard, c: the epoch from which it holds.
inline constexpr DomainEvent kMoveCancelled{"move_cancelled", Tone::plain, Weight::detail,
                                            "leaves positions {a} to {b} where they are: {peer} is not to have them"};
// peer: the balancer that asked for it.
inline constexpr DomainEvent kMoveRefused{"move_refused", Tone::undecided, Weight::detail,
                                          "leaves positions {a} to {b} where they are, whatever {peer} says: one of "
                                          "the two shards moves data already, or the "
                                          "map has changed since"};
// peer: the owner, c: where the second half begins.
inline constexpr DomainEvent kRangeSplit{"range_split", Tone::plain, Weight::detail,
                                         "splits positions {a} to {b} of {peer} at {c}"};
inline constexpr DomainEvent kSplitRefused{"split_refused", Tone::undecided, Weight::detail,
                                           "cannot split positions {a} to {b} of {peer}"};
// a: pieces that are to move, b: of how many, c: the share in percent.
inline constexpr DomainEvent kReshardingBegan{"resharding_began", Tone::undecided, Weight::story,
                                              "begins to move {a} of {b} pieces of the data: {c}%"};
inline constexpr DomainEvent kReshardingEnded{"resharding_ended", Tone::serving, Weight::story,
                                              "has moved {a} piece{s}: every shard has what it is to have"};
inline constexpr DomainEvent kShardAdded{"shard_added", Tone::serving, Weight::story, "takes {peer} in"};
inline constexpr DomainEvent kShardDrained{"shard_drained", Tone::undecided, Weight::story, "begins to empty {peer}"};
inline constexpr DomainEvent kShardRemoved{"shard_removed", Tone::down, Weight::story,
                                           "lets {peer} go: nothing is left on it"};
// c: the epoch by which others have all its pieces.
inline constexpr DomainEvent kShardGivenUp{
    "shard_given_up", Tone::failing, Weight::story,
    "gives {peer} up: {a} piece{s} of the data are lost, and begin anew elsewhere"};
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
  is_no_cut
};
inline constexpr DomainEvent kOrderRefused{
    "shard_order_refused", Tone::failing, Weight::story,
    "does not do that with {peer}: {c|this placement numbers its shards, and only the last one can go|it has its part "
    "of the data already|it has no part of the data: add-shard gives it one|nobody else would have the data|it has the "
    "key already, or is about to|one of the two shards moves data already|this placement computes where each key lies; "
    "ranges and slots can be moved|ranges are cut where the directory has a range_max|a range begins there already, or "
    "it is on its way}"};

// A shard: c is the epoch, of `released` the time for which the range was paused.
inline constexpr DomainEvent kTookOver{"range_taken_over", Tone::in_charge, Weight::detail,
                                       "serves positions {a} to {b}, epoch {c}"};
inline constexpr DomainEvent kHandedOver{"range_handed_over", Tone::plain, Weight::detail,
                                         "has handed positions {a} to {b} over to {peer}"};
inline constexpr DomainEvent kPaused{"range_paused", Tone::paused, Weight::detail,
                                     "holds requests for positions {a} to {b} back: {peer} takes over"};
// A write is done: a: the key, b: its position, c: the version that it has made.
inline constexpr DomainEvent kStored{"stored", Tone::plain, Weight::detail, "writes version {c} of key {a}"};
// Half of a shard's requests and more are for one key. a: its position, b: the key, c: the share in percent.
inline constexpr DomainEvent kKeyHot{"key_hot", Tone::failing, Weight::story,
                                     "has {c}% of its requests for key {b} alone: no split can part them"};
inline constexpr DomainEvent kKeyCooled{"key_cooled", Tone::plain, Weight::detail,
                                        "has requests for other keys than {b} again"};
// a: bytes, b: the copy, c: the batch.
inline constexpr DomainEvent kBatchSent{"batch_sent", Tone::plain, Weight::detail, "sends {peer} {a} bytes of a copy"};
inline constexpr DomainEvent kBatchReceived{"batch_received", Tone::plain, Weight::detail,
                                            "has taken {a} bytes of {peer}'s copy in"};
// a: the client's operation, b: the position, c: the client. peer: who has it, as far as the shard knows.
inline constexpr DomainEvent kMisrouted{"misrouted", Tone::undecided, Weight::detail,
                                        "sends operation {a} on to {peer}, who has position {b}"};

// A router has asked all shards how many records they have. a: the client's operation, b: the sum.
inline constexpr DomainEvent kCounted{"counted", Tone::plain, Weight::detail, "has counted {b} record{s}"};

// A node of a Redis Cluster. a: the size in MB of a key that is much larger than the others.
inline constexpr DomainEvent kLargeKeyMoves{"large_key_moves", Tone::slow, Weight::story,
                                            "sends {peer} a key of {a} MB in one piece, and answers nobody meanwhile"};
// a: how long it did nothing else, in nanoseconds.
inline constexpr DomainEvent kStalled{"keys_migrated", Tone::slow, Weight::detail,
                                      "has sent keys to {peer}, and answered nobody meanwhile"};
inline constexpr DomainEvent kFailureAgreed{"failure_agreed", Tone::failing, Weight::detail,
                                            "takes {peer} for failed: most masters do"};
inline constexpr DomainEvent kPromotionAsked{"promotion_asked", Tone::undecided, Weight::story,
                                             "asks the masters to let it take the place of {peer}, epoch {a}"};
// b: the offset up to which it has that master's stream.
inline constexpr DomainEvent kPromoted{"promoted", Tone::in_charge, Weight::story,
                                       "takes the place of {peer}, epoch {a}"};
inline constexpr DomainEvent kWriteStreamed{"write_streamed", Tone::plain, Weight::detail,
                                            "passes a write on to its replicas, at offset {a}"};
inline constexpr DomainEvent kSlotsClaimed{"slots_claimed", Tone::undecided, Weight::story,
                                           "claims {a} slot{s} that nobody serves: their keys may be lost"};
inline constexpr DomainEvent kWritesLost{
    "writes_lost", Tone::failing, Weight::story,
    "follows {peer}, which has taken its place, and gives up {a} write{s} that it had acknowledged"};
inline constexpr DomainEvent kCameBack{
    "came_back_from_disk", Tone::undecided, Weight::story,
    "has what was on its disk: what it acknowledged in the last second before may be lost"};
inline constexpr DomainEvent kClusterDown{
    "cluster_down", Tone::failing, Weight::story,
    "refuses all requests: a part of the data has nobody, or it cannot reach most "
    "of the masters"};
inline constexpr DomainEvent kClusterUp{"cluster_up", Tone::serving, Weight::story, "serves requests again"};

// Orders, beside those of services/data/shard_map.h; peer: the shard that they are about, value: the key whose range is to
// go there, or to be split before it.
inline constexpr Name kGiveUpShard{"give-up-shard"};
inline constexpr Name kMoveRange{"move-range"}, kSplitRange{"split-range"};

}  // namespace orrery::sharding
