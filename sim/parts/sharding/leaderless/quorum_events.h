// What the nodes of a leaderless store show of themselves.
#pragma once

#include <cstdint>

#include "base/core/observed.h"
#include "parts/protocol/consistency.h"
#include "parts/protocol/operation.h"

namespace orrery::quorum {

// The arcs of which the node is the first owner, in percent: "Owns" of Cassandra's nodetool status.
inline constexpr Field kRingShare{"ring_share", ValueType::integer, {}, Shown::as_load, "{}% of the ring"};

struct RingChangeBegun {
  std::int64_t epoch = 0;  // of the ring
  ORRERY_FIELDS(_, epoch, _, _);
};
inline constexpr EventOf<RingChangeBegun> kJoins{
    "joins_ring", Tone::undecided, Weight::story,
    "starts joining the ring: receives writes while rows are streamed to it"};
inline constexpr EventOf<RingChangeBegun> kLeaves{"leaves_ring", Tone::undecided, Weight::story,
                                                  "starts leaving the ring: its rows are streamed to their new owners"};
struct RingChanged {
  std::int64_t members = 0;
  bool is_member = false;
  ORRERY_FIELDS(_, members, is_member, _);
};
inline constexpr EventOf<RingChanged> kChanged{
    "ring_changed", Tone::serving, Weight::story,
    "finishes {is_member|leaving|joining} the ring, which now has {members} node{s}"};

struct RowsReturned {
  NodeId source = kNoNode;
  std::int64_t rows = 0;  // in one repair
  ORRERY_FIELDS(source, rows, _, _);
};
inline constexpr EventOf<RowsReturned> kReturned{
    "deleted_rows_returned", Tone::failing, Weight::story,
    "resurrects {rows} deleted row{s} from {source}: tombstone{s} already purged"};

struct RingNode {
  NodeId endpoint = kNoNode;
  ORRERY_FIELDS(endpoint, _, _, _);
};
inline constexpr EventOf<RingNode> kMarkedDown{"peer_marked_down", Tone::failing, Weight::detail,
                                               "marks {endpoint} as down"};
inline constexpr EventOf<RingNode> kMarkedUp{"peer_marked_up", Tone::plain, Weight::detail, "marks {endpoint} as up"};

struct LevelReached {
  NodeId client = kNoNode;
  OperationNumber operation = 0;
  Consistency consistency = {};
  std::int32_t datacenter = 0;  // the coordinator's (cassandra/replication.h)
  ORRERY_FIELDS(client, operation, consistency, datacenter);
};
inline constexpr EventOf<LevelReached> kLevelReached{
    "consistency_reached", Tone::plain, Weight::detail,
    "reaches {consistency|its quorum|ANY|ONE|TWO|THREE|QUORUM|ALL|LOCAL_ONE|LOCAL_QUORUM|EACH_QUORUM} for operation "
    "{operation} of {client}"};
struct LevelUnavailable {
  NodeId client = kNoNode;
  OperationNumber operation = 0;
  Consistency consistency = {};
  ORRERY_FIELDS(client, operation, consistency, _);
};
inline constexpr EventOf<LevelUnavailable> kUnavailable{
    "replicas_unavailable", Tone::failing, Weight::detail,
    "rejects operation {operation} of {client}: too few replicas are up for {consistency|its quorum|ANY|ONE|TWO|THREE|"
    "QUORUM|ALL|LOCAL_ONE|LOCAL_QUORUM|EACH_QUORUM}"};

struct KeyAtReplica {
  NodeId replica = kNoNode;
  std::int64_t key = 0;
  ORRERY_FIELDS(replica, key, _, _);
};
inline constexpr EventOf<KeyAtReplica> kReadRepaired{
    "read_repaired", Tone::plain, Weight::detail,
    "sends the latest version of key {key} to the stale replica {replica}"};
inline constexpr EventOf<KeyAtReplica> kWriteShadowed{
    "write_shadowed", Tone::failing, Weight::detail,
    "loses a write of key {key}: {replica} has a version whose timestamp is in the future"};
inline constexpr EventOf<KeyAtReplica> kHintStored{"hint_stored", Tone::plain, Weight::detail,
                                                   "stores a hint for {replica}, which missed a write of key {key}"};
inline constexpr EventOf<RingNode> kHintWindowExceeded{
    "hint_window_exceeded", Tone::failing, Weight::story,
    "stops storing hints for {endpoint}, which is down for longer than the hint window"};
struct HintsDelivered {
  NodeId replica = kNoNode;
  std::int64_t hints = 0;
  ORRERY_FIELDS(replica, hints, _, _);
};
inline constexpr EventOf<HintsDelivered> kHintsDelivered{"hints_delivered", Tone::serving, Weight::story,
                                                         "delivers {hints} hint{s} to {replica}"};

struct RingChangeAnnounced {
  bool is_joining = false;
  ORRERY_FIELDS(_, is_joining, _, _);
};
inline constexpr EventOf<RingChangeAnnounced> kChangeAnnounced{
    "ring_change_announced", Tone::undecided, Weight::story,
    "announces that it will {is_joining|leave|join} the ring, and waits for ring_delay before streaming"};
inline constexpr EventOf<> kBootstrapSkipped{"bootstrap_skipped", Tone::failing, Weight::story,
                                             "takes over its ranges without their rows: auto_bootstrap is false"};

// Why a join or leave ends early.
enum class Setback : std::uint8_t { peer_down, other_change, stream_broken, too_few_nodes, timed_out, cancelled };
struct RingChangeFailed {
  NodeId culprit = kNoNode;  // the node that caused it, if any
  Setback reason = {};
  ORRERY_FIELDS(culprit, reason, _, _);
};
inline constexpr EventOf<RingChangeFailed> kJoinFailed{
    "join_failed", Tone::failing, Weight::story,
    "fails to join the ring: {culprit} {reason|is down, and is needed as a source|is also joining or leaving|broke its "
    "stream}"};
inline constexpr EventOf<RingChangeFailed> kJoinTimedOut{
    "join_timed_out", Tone::failing, Weight::story,
    "times out joining the ring[: the stream from {culprit} is silent]"};
inline constexpr EventOf<RingChangeFailed> kJoinCancelled{"join_cancelled", Tone::plain, Weight::story,
                                                          "cancels joining the ring"};
inline constexpr EventOf<RingChangeFailed> kLeaveFailed{
    "leave_failed", Tone::failing, Weight::story,
    "stays in the ring: [{culprit} ]{reason|is down, and is needed as a new owner|is also joining or leaving|broke its "
    "stream|fewer nodes than replicas would remain|stopped responding to its stream|the command was cancelled}"};
inline constexpr EventOf<RingNode> kJoinerDropped{
    "joining_node_dropped", Tone::failing, Weight::story,
    "stops sending writes to {endpoint}, which went silent while joining"};
inline constexpr EventOf<RingNode> kCommandUndelivered{"ring_command_undelivered", Tone::failing, Weight::story,
                                                       "cannot deliver the admin command to {endpoint}, which is down"};

}  // namespace orrery::quorum
