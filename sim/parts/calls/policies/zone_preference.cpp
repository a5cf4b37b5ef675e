#include "parts/calls/policies/zone_preference.h"

#include <fmt/format.h>

namespace orrery {

namespace {

constexpr Parameter kZonePreferenceRows[] = {
    {"prefer_zone", ParameterType::boolean, "false", "",
     "Whether the load balancer chooses only among the instances in the caller's zone or region, however busy they "
     "are. If none of them can take an attempt, it chooses among all (Kubernetes: trafficDistribution PreferSameZone)",
     against(harms::kStalls, "false", "true: keeps its calls in its own zone[, however busy the nodes there are]")},
};

}  // namespace

constinit const PolicyRows zone_preference_rows = kZonePreferenceRows;

std::string contradiction_of_zone_preference(const ParameterValues& policies) {
  if (!policies.boolean("prefer_zone")) return {};
  if (const std::string_view balance = policies.form("balance").name; balance == "own" || balance == "leader")
    return fmt::format("prefer_zone requires a choice of instances, but balance {} uses only one", balance);
  return policies.has("backups") ? "prefer_zone cannot be combined with backups: remove one of them" : "";
}

}  // namespace orrery
