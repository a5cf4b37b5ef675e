#include "run/supervisor/scale_decider.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "base/core/check.h"

namespace orrery::supervisor {

using deployment::ScalingPolicy;
using deployment::ScalingRules;

std::optional<int> recommendation_of(int current, std::span<const std::optional<int>> proposals) {
  std::optional<int> highest;
  bool is_complete = true;
  for (const std::optional<int>& proposal : proposals) {
    highest = std::max(highest, proposal);
    is_complete = is_complete && proposal;
  }
  return is_complete || highest >= current ? highest : std::nullopt;
}

ScaleDecider::ScaleDecider(const deployment::AutoscaleSettings& settings, History history)
    : settings_(settings), history_(std::move(history)) {
  ORRERY_CHECK(settings.min <= settings.max, "an autoscaler's minimum not to exceed its maximum");
  for (const ScalingRules* rules : {&settings.up, &settings.down}) {
    ORRERY_CHECK(!rules->policies.empty(), "a scaling policy for each direction");
    retention_ = std::max(retention_, rules->stabilization);
    for (const ScalingPolicy& policy : rules->policies) retention_ = std::max(retention_, policy.period);
  }
}

int ScaleDecider::decide(Instant now, int current, std::optional<int> recommendation) {
  for (std::vector<Entry>* entries : {&history_.recommendations, &history_.changes})
    std::erase_if(*entries, [&](const Entry& entry) { return now - entry.time >= retention_; });
  int next = current;
  // A group outside its bounds first moves to the nearer one, whatever the metrics say.
  if (recommendation && settings_.min <= current && current <= settings_.max) {
    next = limited(now, current, stabilized(now, current, *recommendation));
    history_.recommendations.push_back({now, *recommendation});
  }
  next = std::clamp(next, settings_.min, settings_.max);
  if (next != current) history_.changes.push_back({now, next - current});
  return next;
}

int ScaleDecider::stabilized(Instant now, int current, int recommendation) const {
  int lowest = recommendation, highest = recommendation;
  for (const Entry& earlier : history_.recommendations) {
    if (now - earlier.time < settings_.up.stabilization) lowest = std::min(lowest, earlier.instances);
    if (now - earlier.time < settings_.down.stabilization) highest = std::max(highest, earlier.instances);
  }
  return settings_.has_behavior ? std::clamp(current, lowest, highest) : highest;
}

int ScaleDecider::limited(Instant now, int current, int wanted) const {
  constexpr int kAlwaysReachable = 4;
  if (!settings_.has_behavior) return std::min(wanted, std::max(settings_.growth_factor * current, kAlwaysReachable));
  const bool is_up = wanted > current;
  const ScalingRules& rules = is_up ? settings_.up : settings_.down;
  if (rules.select == ScalingRules::Select::disabled) return current;
  int step = allowed_step(now, current, rules.policies.front(), is_up);
  for (const ScalingPolicy& policy : rules.policies) {
    const int allowed = allowed_step(now, current, policy, is_up);
    step = rules.select == ScalingRules::Select::max ? std::max(step, allowed) : std::min(step, allowed);
  }
  return std::clamp(wanted, current - step, current + step);
}

int ScaleDecider::allowed_step(Instant now, int current, const ScalingPolicy& policy, bool is_up) const {
  int at_period_start = current;
  for (const Entry& change : history_.changes)
    if (now - change.time < policy.period) at_period_start -= change.instances;
  const double amount = is_up ? policy.amount : -policy.amount;
  const double limit = policy.is_percent ? at_period_start * (1 + amount / 100) : at_period_start + amount;
  return std::max(0, static_cast<int>(is_up ? std::ceil(limit) - current : current - std::floor(limit)));
}

}  // namespace orrery::supervisor
