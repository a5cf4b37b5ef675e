// Every threshold of the findings. None is a time, so a system that runs ten times as slowly has the same findings.
#pragma once

#include <cstddef>
#include <cstdint>

namespace orrery::findings {

// Fewer cases than this can be chance.
inline constexpr std::int64_t kFewCases = 10;

// An operation's usual latency comes from its first successes. A median needs three, and a 90th percentile needs about
// thirty. The upper limit keeps a latency that grows throughout the run from becoming the usual one.
inline constexpr std::size_t kMedianSamples = 3, kTailSamples = 32, kPaceSamples = 500;
// A request is slow at this multiple of the usual 90th percentile. An exponential time exceeds it in 1% of cases.
// It is overdue at this multiple of the 99th percentile, and at kOverdueFactor times the median.
// Any other harm stands out at this multiple of its worst precedent.
inline constexpr std::int64_t kTailFactor = 2;
// A wait or lag of this many times its limit is a stall. A stable queue hardly ever gets there, so it needs no fault.
inline constexpr std::int64_t kStallFactor = 5;
// A request has queued if this many others waited before it. A server at half its capacity seldom has so many.
inline constexpr std::int64_t kLongQueue = 5;

// In a burst, the odds of harm are at least this many times the normal odds. A clue must be as much more frequent.
inline constexpr double kBurstFactor = 3;
// A burst is over when so many of the cases that would sustain it have failed to appear.
inline constexpr double kMissingCases = 3;
// The logarithm of the likelihood ratio that a burst needs. Chance reaches it less than once in 20,000 attempts.
inline constexpr double kSurprise = 10;
// Some requests of a healthy system are slow or overdue by definition, even if its first ones were not.
inline constexpr double kNormalSlowShare = 0.08, kNormalOverdueShare = 0.002;
// So many healthy requests in a row end an episode, unless its cases are sparser than that.
inline constexpr std::int64_t kQuietRequests = 100;

// A lag is harmful at this multiple of the usual peak, if kFewCases events also arrive in that time.
inline constexpr double kLagFactor = 4;
// Work may wait for its consumers to start, but not for this share of the run.
inline constexpr double kStartUpWaitShare = 1.0 / 3;
// A consumer ends with a backlog if this share of its writes is pending. Less can be on its way.
inline constexpr double kPendingShare = 0.1;
// Above this utilisation, queueing takes several times as long as the work.
inline constexpr double kSaturation = 0.9;
// An instance lacks CPU if its work spends this share of its time waiting for a core or for the quota.
inline constexpr std::int64_t kCpuWaitPercent = 60;
// Throttling needs no fault to be a finding, if it makes enough requests slow to show in the 99th percentile.
inline constexpr double kThrottledShare = 0.01;
// A few requests usually suffer before the first leader is elected. Below this share, they are minor.
inline constexpr double kStartUpShare = 0.05;

// A fault is not the main cause if more than this share of its cases would have occurred anyway.
inline constexpr double kBaselineShare = 0.5;
// A second reason is told if this share of an incident's requests met it.
inline constexpr double kReasonShare = 0.2;
// A recovery explains the end of an incident only if it comes this close to it, as a share of the incident's length.
inline constexpr double kRecoveryShare = 0.3;

// What a reader takes in at a glance.
inline constexpr std::size_t kHeadlineWords = 20, kMechanismWords = 30, kMechanismClauses = 3, kFaultsNamed = 2;
inline constexpr std::size_t kDiagnosesMax = 2;
inline constexpr std::size_t kPartsMax = 4;      // of one harm; the last then covers all the smaller ones
inline constexpr std::size_t kEpisodesMax = 64;  // the last then covers all that follows

// These bound the memory of a long run. Beyond them, cases are merged and sightings are sampled.
inline constexpr std::size_t kCasesKept = 20'000, kSightingsKept = 2'000;
// A node remembers so many periods with a long queue, and a run so many changes of its faults.
inline constexpr std::size_t kChangesKept = 2'000;
// Metrics are polled, and a profile has a step, about this often in a run. Each poll costs time.
// An early fault adds polls (run/findings/polls.h).
inline constexpr std::int64_t kPolls = 100, kProfileSteps = 120;

}  // namespace orrery::findings
