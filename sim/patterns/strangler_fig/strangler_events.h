// What a migration shows of itself. In every event peer is the first instance of the route's new service, which names
// the route, if nothing else is said; of an event about a request a is the client's operation and c that client.
#pragma once

#include "base/core/observed.h"
#include "parts/protocol/bulk_rows.h"

namespace orrery::strangler {

// Of a facade: requests that are not answered yet, or have a copy under way.
inline constexpr Field kOpen{"requests_open", ValueType::integer, {}, Shown::as_load, "{} in flight"};
// Of a reconciler: entities that it found to differ, and has not mended yet.
inline constexpr Field kDrifted{"drifted", ValueType::integer, {}, Shown::as_load, "{} drifted"};
// Of a change capture: entities with changes that are not on the other side yet.
inline constexpr Field kChangesOpen{"changes_open", ValueType::integer, {}, Shown::as_load, "{} to copy"};
// Of a facade: routes that the new system answers to everybody.
inline constexpr Field kMoved{"routes_moved", ValueType::integer, {}, Shown::as_text, "{} moved"};

// The facade goes by a new state of the route. a: Stage, b: the share of the users that the new system answers, in
// hundredths of a percent, c: the epoch.
inline constexpr DomainEvent kRouteSet{"route_set", Tone::plain, Weight::detail,
                                       "sets the route of {peer} to {a|legacy|shadow|canary|primary|retired}"};

// A request is given on. b: its key.
inline constexpr DomainEvent kToOld{"passed_to_old", Tone::plain, Weight::detail,
                                    "sends operation {op} to the legacy system instead of {next}"};
inline constexpr DomainEvent kToNew{"passed_to_new", Tone::plain, Weight::detail, "sends operation {op} to {next}"};

// A copy is made for the new system, or for the old one, to know its noise. b: the copy's IdempotencyKey.
inline constexpr DomainEvent kCopied{"copied", Tone::plain, Weight::detail, "mirrors operation {op} to {peer}"};
inline constexpr DomainEvent kControlCopied{"control_copied", Tone::plain, Weight::detail,
                                            "repeats operation {op} on the legacy system to measure noise"};
// No copy is made. b: what there is too much of, the request's bytes or the copies under way.
inline constexpr DomainEvent kTooLargeToCopy{"too_large_to_copy", Tone::undecided, Weight::detail,
                                             "does not mirror operation {op}: {b} bytes exceed the limit"};
inline constexpr DomainEvent kShadowSkipped{"shadow_skipped", Tone::undecided, Weight::detail,
                                            "does not mirror operation {op}: {b} shadow requests are in flight"};
// Two answers to one request are held against each other. b: 1 where they differ.
inline constexpr DomainEvent kCompared{
    "answers_compared", Tone::plain, Weight::detail,
    "compares the legacy and {peer} responses to operation {op}: {b|equal|different}"};
inline constexpr DomainEvent kNoiseCompared{"controls_compared", Tone::plain, Weight::detail,
                                            "compares two legacy responses to operation {op}: {b|equal|different}"};
// A user waited for a copy: for his answer, or until his next request was taken. b: how long, in nanoseconds.
inline constexpr DomainEvent kDelayedByShadow{"delayed_by_shadow", Tone::slow, Weight::detail,
                                              "delays operation {op} until a shadow request completes"};
// A user got an answer that the old system would not have given.
inline constexpr DomainEvent kWronglyAnswered{"wrongly_answered", Tone::failing, Weight::detail,
                                              "returns an incorrect response from {peer} for operation {op}"};

// A change is written to the other side, or not: that one is as far already. peer: the other side, a: the entity, b:
// the version, c: the value, or the version that is there.
inline constexpr DomainEvent kChangeCopied{"change_copied", Tone::plain, Weight::detail,
                                           "replicates version {b} of entity {a} to {peer}"};
inline constexpr DomainEvent kChangeSkipped{"change_skipped", Tone::plain, Weight::detail,
                                            "skips a change to entity {a}: {peer} already has version {c}"};
inline constexpr DomainEvent kChangeForced{
    "change_forced", Tone::undecided, Weight::detail,
    "overwrites version {c} of entity {a} at {peer} with {b}, skipping versions"};
// An event of an account or an order cannot skip versions. Its later events wait, and so does each cutover of its route.
inline constexpr DomainEvent kChangeBlocked{"change_blocked", Tone::failing, Weight::story,
                                            "cannot copy version {b} of entity {a}: {peer} has version {c}"};

// What the old system held of a route is in the new one; changes follow from here on. a: the position in the old
// system's feed of the first change that is not in the copy.
inline constexpr DomainEvent kBackfilled{"backfilled", Tone::serving, Weight::story, "finishes the backfill of {peer}"};
// The backfill waits for another reason than before. peer: a standby or none, a: ThrottleReason, c: the route's number.
enum class ThrottleReason : std::uint8_t { lag, silent, unknown };
inline constexpr DomainEvent kBackfillThrottled{
    "backfill_throttled", Tone::slow, Weight::story,
    "{a|paces the backfill by the standbys' lag|suspends the backfill: a standby does not respond|"
    "suspends the backfill: no primary reports the lag}"};
// Both sides have what the users have written who are about to change them. a, b: the new system's share before and
// after, in hundredths of a percent, c: the epoch; what bears an earlier one is refused on both sides.
inline constexpr DomainEvent kInSyncConfirmed{"in_sync_confirmed", Tone::plain, Weight::detail,
                                              "confirms that {peer} is in sync for the cutover"};

// Of a write that goes to both systems only one half was done. b: its key.
inline constexpr DomainEvent kHalfWritten{"half_written", Tone::failing, Weight::detail,
                                          "writes operation {op} to only one of the legacy system and {peer}"};

// A reconciler finds an entity that differs between the old system and the new service. a: the entity, b, c: its
// versions there and here.
inline constexpr DomainEvent kDriftFound{"drift_found", Tone::failing, Weight::detail,
                                         "finds drift in entity {a}: legacy has version {b}, {peer} has {c}"};
// peer: where it is written, a: the entity, b: its version there from now on, c: its value.
inline constexpr DomainEvent kDriftRepaired{"drift_repaired", Tone::serving, Weight::detail,
                                            "repairs entity {a} at {peer}"};
// a: the entity.
inline constexpr DomainEvent kRecheckPassed{"recheck_passed", Tone::plain, Weight::detail,
                                            "finds entity {a} in sync on a recheck"};

// A store refused a request: it knows a later epoch of the route. b: the request's epoch.
inline constexpr DomainEvent kEpochRefused{"epoch_refused", Tone::undecided, Weight::detail,
                                           "is fenced on operation {op}: its route for {peer} is stale"};
// A request waits at the facade because its user is about to change sides, or because a later map holds.
// b: its key.
inline constexpr DomainEvent kWaitsForMove{"waits_for_move", Tone::slow, Weight::detail,
                                           "holds operation {op} until the user's cutover completes"};
// The data did not become alike in time. a: 1 where the route goes all the same, 0 where it stays.
inline constexpr DomainEvent kHandoverLate{
    "handover_late", Tone::failing, Weight::story,
    "times out waiting for {peer} to be in sync: {a|postpones the step|forces the rollback}"};
inline constexpr DomainEvent kCutoverWaits{"cutover_waits", Tone::undecided, Weight::story,
                                           "delays the cutover to {peer} until its copy has caught up"};

// The controller moves a route. a: the share of the users in percent, at least 1; b: that share in hundredths of a
// percent.
inline constexpr DomainEvent kShadowed{"route_shadowed", Tone::undecided, Weight::story,
                                       "starts shadow traffic to {peer}"};
inline constexpr DomainEvent kSplit{"route_split", Tone::undecided, Weight::story, "sends {a}% of the users to {peer}"};
inline constexpr DomainEvent kSwitched{"route_switched", Tone::in_charge, Weight::story,
                                       "sends all users to {peer} (cutover); the legacy system is on standby"};
inline constexpr DomainEvent kRetired{"route_retired", Tone::serving, Weight::story,
                                      "retires the legacy route that {peer} replaces"};
// b: Reason.
inline constexpr DomainEvent kRolledBack{
    "route_rolled_back", Tone::failing, Weight::story,
    "rolls {peer} back to the legacy system[: {b||error rate too high|latency too high|too many response "
    "mismatches||admin command|no traffic|another route was rolled back|a metric guard failed}]"};
// The controller judged a step. a: Verdict, b: Reason, c: the answers or comparisons that it is based on.
inline constexpr DomainEvent kJudged{"step_judged", Tone::plain, Weight::detail,
                                     "checks {peer} on {c} response{s}: {a|undecided|passed|failed}"};

// A metric guard has changed its state. a: which, from 1, b: MetricGuards::State.
inline constexpr DomainEvent kGuardChanged{
    "guard_changed", Tone::undecided, Weight::story,
    "finds metric guard {a} {b|within its bound|without data|outside its bound}"};

// What the controller is about.
inline constexpr Word kMoving{"moving", Standing::undecided}, kHeld{"held", Standing::refusing},
    kFinished{"finished", Standing::serving};
inline constexpr Word kProgressWords[] = {kMoving, kHeld, kFinished};
inline constexpr Field kProgress{"migration", ValueType::name, kProgressWords};

inline constexpr Name kOverheadSpent{"facade-overhead"};
inline constexpr Name kInterval{"interval"};
inline constexpr Name kNextEntity{"next-entity"};
inline constexpr Name kBackfill{"backfill"};
inline constexpr Name kLookAgain{"look-again"};
inline constexpr Name kHandoverOver{"handover"};
inline constexpr Name kLag{"capture-lag"};  // also the stream of its draws

inline constexpr Name kOverheadDraws{"facade-overhead"};
inline constexpr Name kSampleDraws{"shadow-sample"};
inline constexpr Name kNoiseDraws{"answer-noise"};

// Orders to the controller. peer: the route; value: the share of a canary, in hundredths of a percent.
inline constexpr Name kSetRoute{"set-route"};
inline constexpr Name kReleaseRoute{"release-route"};

}  // namespace orrery::strangler
