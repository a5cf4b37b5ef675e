#include "patterns/risks.h"

#include <algorithm>

namespace orrery {

std::span<const std::string_view> loss_invariants() {
  static constexpr std::string_view kNames[] = {"no-lost-writes", "linearizability", "quorum-reads", "both-sides-agree",
                                                "view-matches-source"};
  return kNames;
}

std::span<const std::string_view> difference_invariants() {
  static constexpr std::string_view kNames[] = {"both-sides-agree", "single-system-of-record", "view-matches-source",
                                                "entity-order", "no-stale-writes"};
  return kNames;
}

std::span<const std::string_view> difference_metrics() {
  static constexpr std::string_view kNames[] = {"data_differing", "drift_found", "half_written"};
  return kNames;
}

std::string_view once_invariant() { return "exactly-once"; }

std::string_view cause_of_invariant(std::string_view invariant) {
  return invariant == "view-matches-source" ? "entity-order" : "";
}

std::span<const std::string_view> loss_metrics() {
  static constexpr std::string_view kNames[] = {"data_lost",       "commits_lost",  "writes_lost",
                                                "shadowed_writes", "lost_messages", "events_missed"};
  return kNames;
}

std::string_view stale_write_metric() { return "stale_writes"; }

std::string_view stale_write_invariant() { return "no-stale-writes"; }

std::span<const std::string_view> leaderless_metrics() {
  static constexpr std::string_view kNames[] = {"leaderless_time"};
  return kNames;
}

bool can_allow_harm(const Metric& metric) {
  const auto has = [&](std::span<const std::string_view> names) { return std::ranges::count(names, metric.name) > 0; };
  return metric.harm <= Harm::failed_requests || is_of_leaders(metric.harm) || has(difference_metrics()) ||
         has(leaderless_metrics());
}

}  // namespace orrery
