// What a supervisor records. The node of a Record is the instance, even if its process does not run. An event about a
// whole group is recorded at the group's first node.
#pragma once

#include <cstdint>

#include "base/core/observed.h"
#include "base/core/resource_events.h"

namespace orrery::deployment {

// The values appear in Records.
enum class ProbeType : std::uint8_t { liveness, readiness, startup };

struct OfRevision {
  std::int64_t revision = 0;  // from 1
  ORRERY_FIELDS(_, revision, _, _);
};
struct InstanceStarting {
  std::int64_t restarts = 0;  // of this instance
  ORRERY_FIELDS(_, restarts, _, _);
};
struct RestartDelayed {
  std::int64_t delay_ms = 0;
  std::int64_t restarts = 0;  // of this instance
  ORRERY_FIELDS(_, delay_ms, restarts, _);
};
// Each of these seven events begins a phase of an instance, which lasts until the next of them. At the start of the
// run, each node of a supervised group records kVacant or kReady, unless a fault delays the start of its pod.
inline constexpr EventOf<> kVacant{"instance_vacant", Tone::plain, Weight::detail, "has no instance"};
inline constexpr EventOf<OfRevision> kPending{"instance_created", Tone::undecided, Weight::story, "is created"};
inline constexpr EventOf<InstanceStarting> kStarting{"instance_starting", Tone::undecided, Weight::detail,
                                                     "begins to start"};
inline constexpr EventOf<> kReady{"instance_ready", Tone::serving, Weight::story, "is ready"};
inline constexpr EventOf<> kNotReady{"instance_not_ready", Tone::failing, Weight::story, "is not ready"};
inline constexpr EventOf<RestartDelayed> kBackingOff{"restart_delayed", Tone::down, Weight::story,
                                                     "is in a crash loop, and waits {delay_ms:ms} for its restart"};
inline constexpr EventOf<> kTerminating{"instance_terminating", Tone::undecided, Weight::story, "is being removed"};

struct FailedProbe {
  ProbeType probe = ProbeType::liveness;
  ORRERY_FIELDS(_, probe, _, _);
};
// One probe fails.
inline constexpr EventOf<FailedProbe> kProbeTimedOut{"probe_timed_out", Tone::slow, Weight::detail,
                                                     "does not respond to a probe in time"};
inline constexpr EventOf<FailedProbe> kProbeRefused{"probe_refused", Tone::failing, Weight::detail,
                                                    "refuses a probe, because it is still starting"};
inline constexpr EventOf<FailedProbe> kProbeFailed{"probe_error", Tone::failing, Weight::detail,
                                                   "responds to a probe with an error"};

struct ProbeThresholdReached {
  std::int64_t failures = 0;  // consecutive
  bool is_timeout = false;    // the last of them
  ORRERY_FIELDS(_, failures, is_timeout, _);
};
// The supervisor then ends the process.
inline constexpr EventOf<ProbeThresholdReached> kLivenessFailed{
    "liveness_failed", Tone::failing, Weight::story,
    "fails its liveness probe {failures} time{s}[ {is_timeout||by timeout}]"};
inline constexpr EventOf<ProbeThresholdReached> kStartupFailed{
    "startup_failed", Tone::failing, Weight::story,
    "fails its startup probe {failures} time{s}[ {is_timeout||by timeout}]"};

struct SharedFailure {
  NodeId origin = kNoNode;  // the node that the failure hit first
  ORRERY_FIELDS(origin, _, _, _);
};
inline constexpr EventOf<SharedFailure> kSharedProcessEnded{"shared_process_ended", Tone::down, Weight::story,
                                                            "loses the process that it shares with {origin}"};
inline constexpr EventOf<SharedFailure> kMachineFailed{"machine_failed", Tone::down, Weight::story,
                                                       "loses the machine that it shares with {origin}"};

// It is the cause of the command that carries the policies.
inline constexpr EventOf<OfRevision> kPoliciesLoaded{"policies_loaded", Tone::plain, Weight::detail,
                                                     "starts with the call policies of revision {revision}"};

struct ListingChanged {
  std::int64_t listed = 0;  // instances of the group, after the change
  ORRERY_FIELDS(_, listed, _, _);
};
inline constexpr EventOf<ListingChanged> kListed{"instance_listed", Tone::serving, Weight::detail,
                                                 "is offered to callers"};
inline constexpr EventOf<ListingChanged> kUnlisted{"instance_unlisted", Tone::undecided, Weight::detail,
                                                   "is no longer offered to callers"};

using resources::kOutOfMemory;
using resources::kThrottled;

// The remaining events are about the group.
struct GroupScaled {
  std::int64_t previous = 0, replicas = 0;  // the wanted instances, before and after
  std::int64_t recommended = 0;             // by the metric alone
  ORRERY_FIELDS(_, previous, replicas, recommended);
};
inline constexpr EventOf<GroupScaled> kScaledUp{"scaled_up", Tone::undecided, Weight::story,
                                                "is scaled up from {previous} to {replicas} instances", true};
inline constexpr EventOf<GroupScaled> kScaledDown{"scaled_down", Tone::undecided, Weight::story,
                                                  "is scaled down from {previous} to {replicas} instance{s}", true};

struct ScalingCapped {
  std::int64_t maximum = 0;
  std::int64_t recommended = 0;  // by the metric
  ORRERY_FIELDS(_, maximum, recommended, _);
};
inline constexpr EventOf<ScalingCapped> kScalingCapped{
    "scaling_capped", Tone::undecided, Weight::story,
    "would grow to {recommended} instances, but its maximum is {maximum}", true};
inline constexpr EventOf<> kMetricsMissing{"scaling_metrics_missing", Tone::undecided, Weight::story,
                                           "keeps its size, because its autoscaler lacks a metric", true};

inline constexpr EventOf<OfRevision> kRolloutBegan{"rollout_began", Tone::undecided, Weight::story,
                                                   "begins to roll out revision {revision}", true};
inline constexpr EventOf<OfRevision> kRolloutCompleted{"rollout_completed", Tone::serving, Weight::story,
                                                       "has rolled out revision {revision}", true};
inline constexpr EventOf<OfRevision> kRolloutStalled{"rollout_stalled", Tone::failing, Weight::story,
                                                     "makes no progress with revision {revision}", true};

// A node of any kind can record these.
inline constexpr DomainEvent kEvents[] = {
    kVacant,           kPending,        kStarting,           kReady,          kNotReady,
    kBackingOff,       kTerminating,    kProbeTimedOut,      kProbeRefused,   kProbeFailed,
    kLivenessFailed,   kStartupFailed,  kSharedProcessEnded, kListed,         kUnlisted,
    kScaledUp,         kScaledDown,     kScalingCapped,      kMetricsMissing, kRolloutBegan,
    kRolloutCompleted, kRolloutStalled, kThrottled,          kOutOfMemory,    resources::kCpuSampled,
    kMachineFailed,    kPoliciesLoaded};

}  // namespace orrery::deployment
