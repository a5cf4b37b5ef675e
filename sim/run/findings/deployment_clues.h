// The mechanisms of supervised groups. The node of a sighting belongs to the group whose settings bear on it.
#pragma once

#include <span>
#include <string_view>

#include "parts/kit/pattern.h"

namespace orrery::findings {

inline constexpr Name kBadVersion{"bad-version"}, kLivenessKill{"liveness-kill"}, kKilledStarting{"killed-starting"},
    kStartupKill{"startup-kill"}, kMemoryKill{"memory-kill"}, kMemoryLeak{"memory-leak"},
    kSharedProcess{"shared-process"}, kCrashLoop{"crash-loop"}, kUnready{"unready"}, kSidecarAbsent{"sidecar-absent"},
    kCalledRemoved{"called-removed"}, kCalledUnstarted{"called-unstarted"}, kGraceExpired{"grace-expired"},
    kRolloutShortage{"rollout-shortage"}, kScaledOntoDependency{"scaled-onto-dependency"}, kScaledLate{"scaled-late"},
    kScaledToMax{"scaled-to-max"}, kCpuQuota{"cpu-quota"}, kCpuShared{"cpu-shared"}, kAutoscaled{"autoscaled"},
    kRolloutUnfinished{"rollout-unfinished"}, kUnregistered{"unregistered"}, kPoolsMultiplied{"pools-multiplied"},
    kPartlyReady{"partly-ready"}, kInstancesLooped{"instances-looped"};

struct DeploymentClue {
  enum class Topic : std::uint8_t { processes, limits, scaling, replacement, protection };

  Name event;
  Topic topic;
  std::string_view told;        // as in Clue
  std::string_view brief = {};  // follows the group's name in a headline that has no fault to name
};

std::span<const DeploymentClue> deployment_clues();
// nullptr for any other clue.
const DeploymentClue* find_deployment_clue(std::string_view name);

}  // namespace orrery::findings
