// What a supervisor records. The node of a Record is the instance, even if its process does not run. An event about a
// whole group is recorded at the group's first node.
#pragma once

#include "base/core/observed.h"
#include "base/core/resource_events.h"

namespace orrery::deployment {

// Each of these seven events begins a phase of an instance, which lasts until the next of them. At the start of the
// run, each node of a supervised group records kVacant or kReady, unless a fault delays the start of its pod.
inline constexpr DomainEvent kVacant{"instance_vacant", Tone::plain, Weight::detail, "has no instance"};
// a: the revision, from 1.
inline constexpr DomainEvent kPending{"instance_created", Tone::undecided, Weight::story, "is created"};
// a: the number of restarts of this instance.
inline constexpr DomainEvent kStarting{"instance_starting", Tone::undecided, Weight::detail, "begins to start"};
inline constexpr DomainEvent kReady{"instance_ready", Tone::serving, Weight::story, "is ready"};
inline constexpr DomainEvent kNotReady{"instance_not_ready", Tone::failing, Weight::story, "is not ready"};
// a: the delay in milliseconds, b: the number of restarts of this instance.
inline constexpr DomainEvent kBackingOff{"restart_delayed", Tone::down, Weight::story,
                                         "is in a crash loop, and waits {a:ms} for its restart"};
inline constexpr DomainEvent kTerminating{"instance_terminating", Tone::undecided, Weight::story, "is being removed"};

// One probe fails. a: its ProbeType.
inline constexpr DomainEvent kProbeTimedOut{"probe_timed_out", Tone::slow, Weight::detail,
                                            "does not respond to a probe in time"};
inline constexpr DomainEvent kProbeRefused{"probe_refused", Tone::failing, Weight::detail,
                                           "refuses a probe, because it is still starting"};
inline constexpr DomainEvent kProbeFailed{"probe_error", Tone::failing, Weight::detail,
                                          "responds to a probe with an error"};
// a: the number of consecutive failures, b: 1 if the last was a timeout. The supervisor then ends the process.
inline constexpr DomainEvent kLivenessFailed{"liveness_failed", Tone::failing, Weight::story,
                                             "fails its liveness probe {a} time{s}[ {b||by timeout}]"};
inline constexpr DomainEvent kStartupFailed{"startup_failed", Tone::failing, Weight::story,
                                            "fails its startup probe {a} time{s}[ {b||by timeout}]"};
inline constexpr DomainEvent kSharedProcessEnded{"shared_process_ended", Tone::down, Weight::story,
                                                 "loses the process that it shares with {peer}"};
inline constexpr DomainEvent kMachineFailed{"machine_failed", Tone::down, Weight::story,
                                            "loses the machine that it shares with {peer}"};
// It is the cause of the command that carries the policies.
inline constexpr DomainEvent kPoliciesLoaded{"policies_loaded", Tone::plain, Weight::detail,
                                             "starts with the call policies of revision {a}"};
// a: the number of listed instances of the group after the change.
inline constexpr DomainEvent kListed{"instance_listed", Tone::serving, Weight::detail, "is offered to callers"};
inline constexpr DomainEvent kUnlisted{"instance_unlisted", Tone::undecided, Weight::detail,
                                       "is no longer offered to callers"};

using resources::kOutOfMemory;
using resources::kThrottled;

// About the group. a: the wanted instances before, b: after, c: what the metric alone asks for.
inline constexpr DomainEvent kScaledUp{"scaled_up", Tone::undecided, Weight::story,
                                       "is scaled up from {a} to {b} instances", true};
inline constexpr DomainEvent kScaledDown{"scaled_down", Tone::undecided, Weight::story,
                                         "is scaled down from {a} to {b} instance{s}", true};
// a: the maximum, b: what the metric asks for.
inline constexpr DomainEvent kScalingCapped{"scaling_capped", Tone::undecided, Weight::story,
                                            "would grow to {b} instances, but its maximum is {a}", true};
inline constexpr DomainEvent kMetricsMissing{"scaling_metrics_missing", Tone::undecided, Weight::story,
                                             "keeps its size, because its autoscaler lacks a metric", true};
// About the group. a: the new revision.
inline constexpr DomainEvent kRolloutBegan{"rollout_began", Tone::undecided, Weight::story,
                                           "begins to roll out revision {a}", true};
inline constexpr DomainEvent kRolloutCompleted{"rollout_completed", Tone::serving, Weight::story,
                                               "has rolled out revision {a}", true};
inline constexpr DomainEvent kRolloutStalled{"rollout_stalled", Tone::failing, Weight::story,
                                             "makes no progress with revision {a}", true};

// A node of any kind can record these.
inline constexpr DomainEvent kEvents[] = {
    kVacant,           kPending,        kStarting,           kReady,          kNotReady,
    kBackingOff,       kTerminating,    kProbeTimedOut,      kProbeRefused,   kProbeFailed,
    kLivenessFailed,   kStartupFailed,  kSharedProcessEnded, kListed,         kUnlisted,
    kScaledUp,         kScaledDown,     kScalingCapped,      kMetricsMissing, kRolloutBegan,
    kRolloutCompleted, kRolloutStalled, kThrottled,          kOutOfMemory,    resources::kCpuSampled,
    kMachineFailed,    kPoliciesLoaded};

}  // namespace orrery::deployment
