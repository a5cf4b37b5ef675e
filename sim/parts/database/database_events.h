// The fields, events and admin commands of a replicated database.
#pragma once

#include "base/core/context.h"

namespace orrery::database {

inline constexpr Word kPrimary{"primary", Standing::in_charge}, kStandby{"standby", Standing::serving};
inline constexpr Word kRoles[] = {kPrimary, kStandby};
inline constexpr Field kRole{kRoleField, ValueType::name, kRoles};
inline constexpr Field kTimeline{"timeline", ValueType::integer, {}, Shown::as_epoch};

enum class Promotion : std::uint8_t { failover, switchover, forced };
// peer: the first node of the group, a: the timeline, b: Promotion, c: the number of changes in its log.
inline constexpr DomainEvent kPromoted{
    "standby_promoted", Tone::in_charge, Weight::story,
    "becomes primary of timeline {a} {b|in a failover|in a switchover|by admin command}, with {c} change{s}"};
// Once in each outage in which no other standby has taken over in time.
inline constexpr DomainEvent kStandbyExcluded{"standby_excluded", Tone::failing, Weight::story,
                                              "finds no primary, but is excluded from failover"};
enum class Demotion : std::uint8_t { superseded, isolated, switchover, store_unreachable };
// a: its timeline, b: Demotion.
inline constexpr DomainEvent kDemoted{
    "primary_demoted", Tone::serving, Weight::story,
    "steps down as primary of timeline {a}: {b|there is a newer timeline|too few standbys respond|switchover|"
    "it cannot renew its leader key}"};
// peer: the standby that was to take over.
inline constexpr DomainEvent kSwitchoverAborted{"switchover_aborted", Tone::failing, Weight::story,
                                                "aborts the switchover: {peer} has not caught up"};
// peer: the first node of the group, a: the timeline, b: changes that are committed in all, c: of those, new ones.
inline constexpr DomainEvent kLogCommitted{"log_committed", Tone::plain, Weight::detail,
                                           "commits {c} change{s} on timeline {a}"};
// peer: the primary, a: the number of changes that are discarded.
inline constexpr DomainEvent kRewound{"log_rewound", Tone::failing, Weight::story,
                                      "discards {a} change{s} that the new primary {peer} does not have"};
// peer: the standby, a: bytes.
inline constexpr DomainEvent kBaseBackupSent{"base_backup_sent", Tone::undecided, Weight::story,
                                             "sends {peer} a base backup of {a} bytes"};
// At each heartbeat. peer: the standby, a: its lag in nanoseconds, b: the log records that it has not replayed.
inline constexpr DomainEvent kLagMeasured{"lag_measured", Tone::plain, Weight::detail,
                                          "finds {peer} {b} log record{s} behind"};
// After lag_measured, if the standby responds and bulk inserts are most of its backlog. peer and a as there.
inline constexpr DomainEvent kBackfillLagMeasured{"backfill_lag_measured", Tone::plain, Weight::detail,
                                                  "finds that a backfill keeps {peer} behind"};
// At each heartbeat. a: bytes.
inline constexpr DomainEvent kLogMeasured{"log_measured", Tone::plain, Weight::detail, "retains {a} bytes of log"};
// a: 1 if the disk is full now, 0 if there is space again.
inline constexpr DomainEvent kLogDiskChanged{
    "log_disk_changed", Tone::failing, Weight::story,
    "{a|has disk space for its log again|has filled its disk with log and fails writes}"};
// a: 1 if commits no longer wait for standbys, 0 if they do again.
inline constexpr DomainEvent kCommitModeChanged{"commit_mode_changed", Tone::undecided, Weight::story,
                                                "{a|returns to synchronous commit|falls back to asynchronous commit}"};
// peer: the standby.
inline constexpr DomainEvent kStandbyNamed{"standby_named", Tone::plain, Weight::story,
                                           "names {peer} as a synchronous standby"};
// peer: the owner of the slot, a: its position.
inline constexpr DomainEvent kSlotInvalidated{"slot_invalidated", Tone::failing, Weight::story,
                                              "invalidates the replication slot of {peer} at position {a}"};

inline constexpr Name kSwitchover{"switchover"};  // peer: the standby; kNoNode: the most advanced one
inline constexpr Name kPromote{"promote"};

inline constexpr Name kTick{"replication-tick"}, kReplayDue{"replay-due"}, kFailoverDue{"failover-due"};

}  // namespace orrery::database
