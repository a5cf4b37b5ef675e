#include "parts/deployment/deployment_settings.h"

#include <deque>

namespace orrery::deployment {

const Parameters& settings() {
  static const Parameters all = [] {
    std::vector<Parameter> list{{"deployment", ParameterType::section, "none", kSharedSection,
                                 "Runs the group under a supervisor, as in Kubernetes: probes, restarts, limits, "
                                 "autoscaling and rolling updates. `orrery describe deployment` lists its settings"}};
    for (const auto part : {lifecycle_settings(), resource_settings(), autoscale_settings(), rollout_settings()})
      list.insert(list.end(), part.begin(), part.end());
    return Parameters(std::move(list));
  }();
  return all;
}

void add_settings(NodeKind& kind) {
  if (kind.has_operations || kind.parameters->empty()) return;
  std::vector<Parameter> list(kind.parameters->begin(), kind.parameters->end());
  list.insert(list.end(), settings().begin(), settings().end());
  static std::deque<Parameters> extended;
  kind.parameters = &extended.emplace_back(std::move(list));
  kind.conditions.push_back({"deployment.resources.cpu_period", "deployment.resources.limits.cpu"});
  kind.conditions.push_back({"deployment.resources.limits.memory", "a process with deployment.memory"});
  kind.conditions.push_back({"deployment.rolling_update.max_surge deployment.rolling_update.max_unavailable",
                             "deployment.rolling_update.strategy: rolling"});
  kind.conditions.push_back({"deployment.listen_queue",
                             "deployment.liveness_probe.type: tcp or deployment.readiness_probe.type: tcp or "
                             "deployment.startup_probe.type: tcp"});
}

std::string misfit(const GroupSpec& group) {
  if (!is_supervised(group.values)) return {};
  for (const auto part : {lifecycle_misfit, resource_misfit, autoscale_misfit, rollout_misfit})
    if (std::string text = part(group); !text.empty()) return text;
  return {};
}

}  // namespace orrery::deployment
