// The fields, events and admin commands of a replicated database.
#pragma once

#include <cstdint>

#include "base/core/context.h"

namespace orrery::database {

inline constexpr Word kPrimary{"primary", Standing::in_charge}, kStandby{"standby", Standing::serving};
inline constexpr Word kRoles[] = {kPrimary, kStandby};
inline constexpr Field kRole{kRoleField, ValueType::name, kRoles};
inline constexpr Field kTimeline{"timeline", ValueType::integer, {}, Shown::as_epoch};

enum class Promotion : std::uint8_t { failover, switchover, forced };
struct StandbyPromoted {
  NodeId group = kNoNode;  // its first node
  std::int64_t timeline = 0;
  Promotion promotion = {};
  std::int64_t changes = 0;  // in its log
  ORRERY_FIELDS(group, timeline, promotion, changes);
};
inline constexpr EventOf<StandbyPromoted> kPromoted{
    "standby_promoted", Tone::in_charge, Weight::story,
    "becomes primary of timeline {timeline} {promotion|in a failover|in a switchover|by admin command}, "
    "with {changes} change{s}"};

// Once in each outage in which no other standby has taken over in time.
inline constexpr EventOf<> kStandbyExcluded{"standby_excluded", Tone::failing, Weight::story,
                                            "finds no primary, but is excluded from failover"};

enum class Demotion : std::uint8_t { superseded, isolated, switchover, store_unreachable };
struct PrimaryDemoted {
  std::int64_t timeline = 0;
  Demotion reason = {};
  ORRERY_FIELDS(_, timeline, reason, _);
};
inline constexpr EventOf<PrimaryDemoted> kDemoted{
    "primary_demoted", Tone::serving, Weight::story,
    "steps down as primary of timeline {timeline}: {reason|there is a newer timeline|too few standbys respond|"
    "switchover|it cannot renew its leader key}"};

struct OfStandby {
  NodeId standby = kNoNode;
  ORRERY_FIELDS(standby, _, _, _);
};
inline constexpr EventOf<OfStandby> kSwitchoverAborted{"switchover_aborted", Tone::failing, Weight::story,
                                                       "aborts the switchover: {standby} has not caught up"};
inline constexpr EventOf<OfStandby> kStandbyNamed{"standby_named", Tone::plain, Weight::story,
                                                  "names {standby} as a synchronous standby"};

struct LogCommitted {
  NodeId group = kNoNode;  // its first node
  std::int64_t timeline = 0;
  std::int64_t total_changes = 0;  // that are committed, including the new ones
  std::int64_t new_changes = 0;
  ORRERY_FIELDS(group, timeline, total_changes, new_changes);
};
inline constexpr EventOf<LogCommitted> kLogCommitted{"log_committed", Tone::plain, Weight::detail,
                                                     "commits {new_changes} change{s} on timeline {timeline}"};

struct LogRewound {
  NodeId primary = kNoNode;
  std::int64_t changes = 0;  // that are discarded
  ORRERY_FIELDS(primary, changes, _, _);
};
inline constexpr EventOf<LogRewound> kRewound{
    "log_rewound", Tone::failing, Weight::story,
    "discards {changes} change{s} that the new primary {primary} does not have"};

struct BaseBackupSent {
  NodeId standby = kNoNode;
  Bytes bytes = 0;
  ORRERY_FIELDS(standby, bytes, _, _);
};
inline constexpr EventOf<BaseBackupSent> kBaseBackupSent{"base_backup_sent", Tone::undecided, Weight::story,
                                                         "sends {standby} a base backup of {bytes} bytes"};

struct StandbyLag {
  NodeId standby = kNoNode;
  Duration lag = {};
  std::int64_t log_records = 0;  // that it has not replayed
  ORRERY_FIELDS(standby, lag, log_records, _);
};
// At each heartbeat.
inline constexpr EventOf<StandbyLag> kLagMeasured{"lag_measured", Tone::plain, Weight::detail,
                                                  "finds {standby} {log_records} log record{s} behind"};

struct BackfillLag {
  NodeId standby = kNoNode;
  Duration lag = {};
  ORRERY_FIELDS(standby, lag, _, _);
};
// After lag_measured, if the standby responds and bulk inserts are most of its backlog.
inline constexpr EventOf<BackfillLag> kBackfillLagMeasured{"backfill_lag_measured", Tone::plain, Weight::detail,
                                                           "finds that a backfill keeps {standby} behind"};

struct LogMeasured {
  Bytes bytes = 0;
  ORRERY_FIELDS(_, bytes, _, _);
};
// At each heartbeat.
inline constexpr EventOf<LogMeasured> kLogMeasured{"log_measured", Tone::plain, Weight::detail,
                                                   "retains {bytes} bytes of log"};

struct LogDiskChanged {
  bool is_full = false;
  ORRERY_FIELDS(_, is_full, _, _);
};
inline constexpr EventOf<LogDiskChanged> kLogDiskChanged{
    "log_disk_changed", Tone::failing, Weight::story,
    "{is_full|has disk space for its log again|has filled its disk with log and fails writes}"};

struct CommitModeChanged {
  bool is_asynchronous = false;  // commits no longer wait for standbys
  ORRERY_FIELDS(_, is_asynchronous, _, _);
};
inline constexpr EventOf<CommitModeChanged> kCommitModeChanged{
    "commit_mode_changed", Tone::undecided, Weight::story,
    "{is_asynchronous|returns to synchronous commit|falls back to asynchronous commit}"};

struct SlotInvalidated {
  NodeId owner = kNoNode;
  std::int64_t position = 0;
  ORRERY_FIELDS(owner, position, _, _);
};
inline constexpr EventOf<SlotInvalidated> kSlotInvalidated{
    "slot_invalidated", Tone::failing, Weight::story,
    "invalidates the replication slot of {owner} at position {position}"};

inline constexpr Name kSwitchover{"switchover"};  // its subject is the standby; kNoNode: the most advanced one
inline constexpr Name kPromote{"promote"};

inline constexpr Name kTick{"replication-tick"}, kReplayDue{"replay-due"}, kFailoverDue{"failover-due"};

}  // namespace orrery::database
