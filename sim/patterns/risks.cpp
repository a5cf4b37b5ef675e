#include "patterns/risks.h"

namespace orrery {

std::span<const std::string_view> loss_invariants() {
  static constexpr std::string_view kNames[] = {
      "linearizability", "quorum-reads", "commands-once", "both-sides-agree", "all-shown",
      "all-relayed",     "all-handled",  "end-to-end",    "view-is-fold",     "at-least-once-delivery"};
  return kNames;
}

std::span<const std::string_view> difference_invariants() {
  static constexpr std::string_view kNames[] = {"both-sides-agree", "one-record", "view-is-fold", "entity-order",
                                                "no-stale-writes"};
  return kNames;
}

std::span<const std::string_view> difference_metrics() {
  static constexpr std::string_view kNames[] = {"data_differing", "drift_found", "half_written"};
  return kNames;
}

std::span<const std::string_view> once_invariants() {
  static constexpr std::string_view kNames[] = {"once-over-moves", "exactly-once", "commands-once"};
  return kNames;
}

std::string_view cause_of_invariant(std::string_view invariant) {
  return invariant == "view-is-fold" ? "entity-order" : "";
}

std::span<const std::string_view> loss_metrics() {
  static constexpr std::string_view kNames[] = {"data_lost",       "commits_lost",  "writes_lost",
                                                "shadowed_writes", "lost_messages", "events_missed"};
  return kNames;
}

}  // namespace orrery
