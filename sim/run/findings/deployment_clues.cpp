#include "run/findings/deployment_clues.h"

#include "parts/deployment/deployment_events.h"

namespace orrery::findings {

std::span<const DeploymentClue> deployment_clues() {
  using enum DeploymentClue::Topic;
  static constexpr DeploymentClue kClues[] = {
      {kBadVersion, replacement, "{group} ran a bad version[ ({version})]"},
      {kLivenessKill, processes, "failed liveness probes {b|restarted|kept restarting} {nodes}",
       "failed its liveness probes"},
      {kKilledStarting, processes, "the liveness probe killed {nodes} before it had finished starting",
       "was killed while starting"},
      {kStartupKill, processes, "the startup probe killed {nodes} before it had finished starting",
       "was killed while starting"},
      {kMemoryKill, limits,
       "{nodes} {b|was killed|crashed in a loop} at its memory limit[ with {crowd} requests in memory]",
       "ran out of memory"},
      {kMemoryLeak, limits, "{nodes} leaked memory until it was killed at its limit", "ran out of memory"},
      {kSharedProcess, processes, "{nodes} went down with {peers} because they share a process",
       "lost its shared process"},
      {kCrashLoop, processes, "{nodes} waited for its restarts in a crash loop", "crashed in a loop"},
      {kUnready, processes, "failed readiness probes took {nodes} out of service", "failed its readiness probes"},
      {kSidecarAbsent, replacement,
       "{target} called its sidecar {group} {b|before it had started|after it had stopped}", "was not running"},
      {kCalledRemoved, replacement, "{target} still called instances of {group} that were being removed",
       "removed instances too early"},
      {kCalledUnstarted, replacement, "{target} called instances of {group} that had not finished starting",
       "was called while starting"},
      {kGraceExpired, replacement, "the grace period of {group} ended before its requests did",
       "removed instances too early"},
      {kRolloutShortage, replacement, "the rollout left {group} with too few ready instances"},
      {kUnregistered, replacement, "the load balancer had not yet added the ready instances of {group}",
       "was registered too late"},
      {kPoolsMultiplied, scaling, "the autoscaler grew {group} to {a} instances, each with its own connections",
       "used up the connections"},
      {kScaledOntoDependency, scaling, "the autoscaler grew {group} to {a} ready instances and overloaded {target}",
       "scaled up too far"},
      {kScaledLate, scaling, "the autoscaler's new instances of {group} came too late", "scaled up too late"},
      {kScaledToMax, scaling, "the autoscaler of {group} was at its maximum of {a} instance{s}",
       "could scale no further"},
      {kCpuQuota, limits, "{group} used up its CPU quota and had to wait for the next period", "hit its CPU limit"},
      {kCpuShared, limits, "requests competed for the cores of {group}", "ran short of CPU"},

      {kAutoscaled, protection, "the autoscaler grew {group} to {a} instances"},
      {kPartlyReady, protection, "the autoscaler grew {group} to {a} instances (only {b} ready)"},
      {kInstancesLooped, protection, "{a} instance{s} of {group} crashed in a loop"},
      {deployment::kNotReady, protection, "the {b|supervisor|readiness probe} took {nodes} out of service"},
      {deployment::kStarting, protection, "the {b|supervisor|liveness probe} restarted {nodes}"},
      {deployment::kRolloutStalled, protection, "the rollout of {group} stalled"},
      {kRolloutUnfinished, protection, "the rollout of {group} never finished"},
      {deployment::kRolloutCompleted, protection, "the supervisor had replaced all instances of {group} by {time}"}};
  return kClues;
}

const DeploymentClue* find_deployment_clue(std::string_view name) {
  for (const DeploymentClue& clue : deployment_clues())
    if (clue.event.text() == name) return &clue;
  return nullptr;
}

}  // namespace orrery::findings
