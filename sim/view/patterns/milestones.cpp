// The table of the patterns' events that begin a chapter of the timeline.
#include "parts/calls/breaker/breaker_events.h"
#include "parts/deployment/deployment_events.h"
#include "parts/sharding/sharding_events.h"
#include "patterns/ambassador/connection_events.h"
#include "patterns/strangler_fig/strangler_events.h"
#include "view/marks.h"

namespace orrery::view {

std::span<const Milestone> milestones() {
  static constexpr Milestone kMilestones[] = {
      {"ambassador", ambassador::kCertificateIssued, "certificate valid"},
      {"ambassador", ambassador::kCertificateExpired, "certificate expired"},
      {"circuit-breaker", calls::kBreakerOpened, "breaker open"},
      {"circuit-breaker", calls::kBreakerReopened, "breaker open"},
      {"circuit-breaker", calls::kBreakerOverdue, "breaker open"},
      {"circuit-breaker", calls::kBreakerProbing, "half-open"},
      {"circuit-breaker", calls::kBreakerClosed, "breaker closed"},
      {"circuit-breaker", calls::kBreakerReset, "breaker closed"},
      {"circuit-breaker", calls::kBreakerForcedOpen, "breaker forced open"},
      {"circuit-breaker", calls::kBreakerDisabled, "breaker disabled"},
      {"circuit-breaker", calls::kBreakerMetricsOnly, "breaker only measures"},
      {"sharding", sharding::kReshardingBegan, "rebalancing"},
      {"sharding", sharding::kReshardingEnded, "after rebalancing"},
      {"strangler-fig", strangler::kShadowed, "{}: shadow"},
      {"strangler-fig", strangler::kSplit, "{}: canary"},
      {"strangler-fig", strangler::kSwitched, "{}: cutover"},
      {"strangler-fig", strangler::kRetired, "{}: migrated"},
      {"strangler-fig", strangler::kRolledBack, "{}: rolled back"},
      // With this tone, later faults still begin chapters.
      {"", {deployment::kScaledUp, Tone::serving}, "scaled up"},
      {"", {deployment::kScaledDown, Tone::serving}, "scaled down"},
      {"", {deployment::kRolloutStalled, Tone::serving}, "rollout stalled"},
  };
  return kMilestones;
}

}  // namespace orrery::view
