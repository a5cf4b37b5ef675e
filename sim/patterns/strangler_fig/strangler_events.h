// What a migration shows of itself. An event's `service` is the first instance of the route's new service, which names
// the route.
#pragma once

#include <cstddef>
#include <cstdint>

#include "base/core/observed.h"
#include "parts/kit/metric_guards.h"
#include "parts/protocol/bulk_rows.h"
#include "parts/protocol/operation.h"
#include "patterns/strangler_fig/guards.h"
#include "patterns/strangler_fig/route.h"

namespace orrery::strangler {

// Of a facade: requests that are not answered yet, or have a copy under way.
inline constexpr Field kOpen{"requests_open", ValueType::integer, {}, Shown::as_load, "{} in flight"};
// Of a reconciler: entities that it found to differ, and has not mended yet.
inline constexpr Field kDrifted{"drifted", ValueType::integer, {}, Shown::as_load, "{} drifted"};
// Of a change capture: entities with changes that are not on the other side yet.
inline constexpr Field kChangesOpen{"changes_open", ValueType::integer, {}, Shown::as_load, "{} to copy"};
// Of a facade: routes that the new system answers to everybody.
inline constexpr Field kMoved{"routes_moved", ValueType::integer, {}, Shown::as_text, "{} moved"};

struct RouteSet {
  NodeId service = kNoNode;
  Stage stage = {};
  Share share = 0;  // of the users that the new system answers, in hundredths of a percent
  std::int64_t epoch = 0;
  ORRERY_FIELDS(service, stage, share, epoch);
};
// The facade adopts a new state of the route.
inline constexpr EventOf<RouteSet> kRouteSet{
    "route_set", Tone::plain, Weight::detail,
    "sets the route of {service} to {stage|legacy|shadow|canary|primary|retired}"};

struct RequestPassed {
  NodeId next = kNoNode;  // the route's service, also if the legacy system gets the request
  OperationNumber operation = 0;
  std::int64_t key = 0;
  NodeId client = kNoNode;
  ORRERY_FIELDS(next, operation, key, client);
};
inline constexpr EventOf<RequestPassed> kToOld{"passed_to_old", Tone::plain, Weight::detail,
                                               "sends operation {operation} to the legacy system instead of {next}"};
inline constexpr EventOf<RequestPassed> kToNew{"passed_to_new", Tone::plain, Weight::detail,
                                               "sends operation {operation} to {next}"};

struct RequestCopied {
  NodeId service = kNoNode;
  OperationNumber operation = 0;
  std::int64_t idempotency_key = 0;  // of the copy
  NodeId client = kNoNode;
  ORRERY_FIELDS(service, operation, idempotency_key, client);
};
// A copy is made for the new system, or for the old one, to know its noise.
inline constexpr EventOf<RequestCopied> kCopied{"copied", Tone::plain, Weight::detail,
                                                "mirrors operation {operation} to {service}"};
inline constexpr EventOf<RequestCopied> kControlCopied{
    "control_copied", Tone::plain, Weight::detail,
    "repeats operation {operation} on the legacy system to measure noise"};
struct RequestTooLarge {
  NodeId service = kNoNode;
  OperationNumber operation = 0;
  std::int64_t bytes = 0;
  NodeId client = kNoNode;
  ORRERY_FIELDS(service, operation, bytes, client);
};
inline constexpr EventOf<RequestTooLarge> kTooLargeToCopy{
    "too_large_to_copy", Tone::undecided, Weight::detail,
    "does not mirror operation {operation}: {bytes} bytes exceed the limit"};
struct ShadowSkipped {
  NodeId service = kNoNode;
  OperationNumber operation = 0;
  std::int64_t in_flight = 0;  // copies
  NodeId client = kNoNode;
  ORRERY_FIELDS(service, operation, in_flight, client);
};
inline constexpr EventOf<ShadowSkipped> kShadowSkipped{
    "shadow_skipped", Tone::undecided, Weight::detail,
    "does not mirror operation {operation}: {in_flight} shadow requests are in flight"};

struct AnswersCompared {
  NodeId service = kNoNode;
  OperationNumber operation = 0;
  bool is_different = false;
  NodeId client = kNoNode;
  ORRERY_FIELDS(service, operation, is_different, client);
};
inline constexpr EventOf<AnswersCompared> kCompared{
    "answers_compared", Tone::plain, Weight::detail,
    "compares the legacy and {service} responses to operation {operation}: {is_different|equal|different}"};
inline constexpr EventOf<AnswersCompared> kNoiseCompared{
    "controls_compared", Tone::plain, Weight::detail,
    "compares two legacy responses to operation {operation}: {is_different|equal|different}"};
struct ShadowDelay {
  NodeId service = kNoNode;
  OperationNumber operation = 0;
  Duration delay = {};
  NodeId client = kNoNode;
  ORRERY_FIELDS(service, operation, delay, client);
};
// A user waited for a copy, either for the answer or until the next request was taken.
inline constexpr EventOf<ShadowDelay> kDelayedByShadow{"delayed_by_shadow", Tone::slow, Weight::detail,
                                                       "delays operation {operation} until a shadow request completes"};
struct WrongAnswer {
  NodeId service = kNoNode;
  OperationNumber operation = 0;
  NodeId client = kNoNode;
  ORRERY_FIELDS(service, operation, _, client);
};
// A user got an answer that the old system would not have given.
inline constexpr EventOf<WrongAnswer> kWronglyAnswered{
    "wrongly_answered", Tone::failing, Weight::detail,
    "returns an incorrect response from {service} for operation {operation}"};

// What all events about a change share.
struct EntityChange {
  NodeId target = kNoNode;
  std::int64_t entity = 0;
  ORRERY_FIELDS(target, entity, _, _);
};
struct ChangeCopied {
  NodeId target = kNoNode;  // the other side
  std::int64_t entity = 0, source_version = 0, value = 0;
  ORRERY_FIELDS(target, entity, source_version, value);
};
inline constexpr EventOf<ChangeCopied> kChangeCopied{
    "change_copied", Tone::plain, Weight::detail, "replicates version {source_version} of entity {entity} to {target}"};
// The other side is not at the version that the change expects.
struct ChangeMismatch {
  NodeId target = kNoNode;  // the other side
  std::int64_t entity = 0, source_version = 0, target_version = 0;
  ORRERY_FIELDS(target, entity, source_version, target_version);
};
inline constexpr EventOf<ChangeMismatch> kChangeSkipped{
    "change_skipped", Tone::plain, Weight::detail,
    "skips a change to entity {entity}: {target} already has version {target_version}"};
inline constexpr EventOf<ChangeMismatch> kChangeForced{
    "change_forced", Tone::undecided, Weight::detail,
    "overwrites version {target_version} of entity {entity} at {target} with {source_version}, skipping versions"};
// An event of an account or an order cannot skip versions. Its later events wait, and so does each cutover of its
// route.
inline constexpr EventOf<ChangeMismatch> kChangeBlocked{
    "change_blocked", Tone::failing, Weight::story,
    "cannot copy version {source_version} of entity {entity}: {target} has version {target_version}"};

struct BackfillFinished {
  NodeId service = kNoNode;
  std::int64_t position = 0;  // in the old system's feed, of the first change that is not in the copy
  ORRERY_FIELDS(service, position, _, _);
};
// What the old system held of a route is in the new one; changes follow from here on.
inline constexpr EventOf<BackfillFinished> kBackfilled{"backfilled", Tone::serving, Weight::story,
                                                       "finishes the backfill of {service}"};
enum class ThrottleReason : std::uint8_t { lag, silent, unknown };
struct BackfillThrottled {
  NodeId standby = kNoNode;  // if one is the reason
  ThrottleReason reason = {};
  std::size_t route = 0;
  ORRERY_FIELDS(standby, reason, _, route);
};
// The backfill waits for another reason than before.
inline constexpr EventOf<BackfillThrottled> kBackfillThrottled{
    "backfill_throttled", Tone::slow, Weight::story,
    "{reason|paces the backfill by the standbys' lag|suspends the backfill: a standby does not respond|suspends the "
    "backfill: no primary reports the lag}"};
struct InSyncConfirmed {
  NodeId service = kNoNode;
  Share share_before = 0, share_after = 0;  // of the new system, in hundredths of a percent
  std::int64_t epoch = 0;                   // both sides refuse what bears an earlier one
  ORRERY_FIELDS(service, share_before, share_after, epoch);
};
// Both sides have the writes of the users who are about to change sides.
inline constexpr EventOf<InSyncConfirmed> kInSyncConfirmed{"in_sync_confirmed", Tone::plain, Weight::detail,
                                                           "confirms that {service} is in sync for the cutover"};

struct RequestOfKey {
  NodeId service = kNoNode;
  OperationNumber operation = 0;
  std::int64_t key = 0;
  NodeId client = kNoNode;
  ORRERY_FIELDS(service, operation, key, client);
};
// Of a write that goes to both systems only one half was done.
inline constexpr EventOf<RequestOfKey> kHalfWritten{
    "half_written", Tone::failing, Weight::detail,
    "writes operation {operation} to only one of the legacy system and {service}"};

struct DriftFound {
  NodeId service = kNoNode;
  std::int64_t entity = 0, legacy_version = 0, new_version = 0;
  ORRERY_FIELDS(service, entity, legacy_version, new_version);
};
// A reconciler finds an entity that differs between the old system and the new service.
inline constexpr EventOf<DriftFound> kDriftFound{
    "drift_found", Tone::failing, Weight::detail,
    "finds drift in entity {entity}: legacy has version {legacy_version}, {service} has {new_version}"};
struct DriftRepaired {
  NodeId target = kNoNode;  // where the entity is written
  std::int64_t entity = 0;
  std::int64_t target_version = 0, value = 0;  // after the repair
  ORRERY_FIELDS(target, entity, target_version, value);
};
inline constexpr EventOf<DriftRepaired> kDriftRepaired{"drift_repaired", Tone::serving, Weight::detail,
                                                       "repairs entity {entity} at {target}"};
struct RecheckPassed {
  std::int64_t entity = 0;
  ORRERY_FIELDS(_, entity, _, _);
};
inline constexpr EventOf<RecheckPassed> kRecheckPassed{"recheck_passed", Tone::plain, Weight::detail,
                                                       "finds entity {entity} in sync on a recheck"};

struct EpochRefused {
  NodeId service = kNoNode;
  OperationNumber operation = 0;
  std::int64_t epoch = 0;  // of the request
  NodeId client = kNoNode;
  ORRERY_FIELDS(service, operation, epoch, client);
};
// A store refused a request: it knows a later epoch of the route.
inline constexpr EventOf<EpochRefused> kEpochRefused{
    "epoch_refused", Tone::undecided, Weight::detail,
    "is fenced on operation {operation}: its route for {service} is stale"};
// A request waits at the facade because its user is about to change sides, or because a later map holds.
inline constexpr EventOf<RequestOfKey> kWaitsForMove{"waits_for_move", Tone::slow, Weight::detail,
                                                     "holds operation {operation} until the user's cutover completes"};
struct HandoverLate {
  NodeId service = kNoNode;
  bool is_forced = false;  // the route moves all the same
  ORRERY_FIELDS(service, is_forced, _, _);
};
// The data did not become alike in time.
inline constexpr EventOf<HandoverLate> kHandoverLate{
    "handover_late", Tone::failing, Weight::story,
    "times out waiting for {service} to be in sync: {is_forced|postpones the step|forces the rollback}"};
struct CutoverWaits {
  NodeId service = kNoNode;
  ORRERY_FIELDS(service, _, _, _);
};
inline constexpr EventOf<CutoverWaits> kCutoverWaits{"cutover_waits", Tone::undecided, Weight::story,
                                                     "delays the cutover to {service} until its copy has caught up"};

// The controller moves a route.
struct RouteMoved {
  NodeId service = kNoNode;
  std::int64_t percent = 0;  // of the users, at least 1
  Share share = 0;           // the same in hundredths of a percent
  ORRERY_FIELDS(service, percent, share, _);
};
inline constexpr EventOf<RouteMoved> kShadowed{"route_shadowed", Tone::undecided, Weight::story,
                                               "starts shadow traffic to {service}"};
inline constexpr EventOf<RouteMoved> kSplit{"route_split", Tone::undecided, Weight::story,
                                            "sends {percent}% of the users to {service}"};
inline constexpr EventOf<RouteMoved> kSwitched{
    "route_switched", Tone::in_charge, Weight::story,
    "sends all users to {service} (cutover); the legacy system is on standby"};
inline constexpr EventOf<RouteMoved> kRetired{"route_retired", Tone::serving, Weight::story,
                                              "retires the legacy route that {service} replaces"};
struct RouteRolledBack {
  NodeId service = kNoNode;
  std::int64_t percent = 0;  // as in RouteMoved
  Reason reason = {};
  ORRERY_FIELDS(service, percent, reason, _);
};
inline constexpr EventOf<RouteRolledBack> kRolledBack{
    "route_rolled_back", Tone::failing, Weight::story,
    "rolls {service} back to the legacy system[: {reason||error rate too high|latency too high|too many response "
    "mismatches||admin command|no traffic|another route was rolled back|a metric guard failed}]"};

struct StepJudged {
  NodeId service = kNoNode;
  Verdict verdict = {};
  Reason reason = {};
  std::int64_t responses = 0;  // or comparisons, that the verdict is based on
  ORRERY_FIELDS(service, verdict, reason, responses);
};
inline constexpr EventOf<StepJudged> kJudged{
    "step_judged", Tone::plain, Weight::detail,
    "checks {service} on {responses} response{s}: {verdict|undecided|passed|failed}"};

struct GuardChanged {
  std::size_t guard = 0;  // from 1
  MetricGuards::State state = {};
  ORRERY_FIELDS(_, guard, state, _);
};
inline constexpr EventOf<GuardChanged> kGuardChanged{
    "guard_changed", Tone::undecided, Weight::story,
    "finds metric guard {guard} {state|within its bound|without data|outside its bound}"};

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
