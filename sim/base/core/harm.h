// What can go wrong in a run. Findings have these kinds, metrics measure them, and settings bear on them.
#pragma once

#include <cstdint>
#include <string_view>

namespace orrery {

// The most severe first.
enum class Harm : std::uint8_t {
  violation,
  lost_data,
  wrong_data,
  repeated_data,
  failed_requests,
  overdue_requests,
  several_leaders,
  no_leader,
  stale_reads,
  backlog,
  high_latency,
  unavailable,  // a group cannot work when the run ends
  missed_expectation,
  mechanism,  // no harm in itself: an election, a trip, a migration
  none,
};
inline constexpr std::string_view kHarmNames[] = {
    "violation",        "lost_data",       "wrong_data",         "repeated_data", "failed_requests",
    "overdue_requests", "several_leaders", "no_leader",          "stale_reads",   "backlog",
    "high_latency",     "unavailable",     "missed_expectation", "mechanism",     "none"};

constexpr bool is_of_data(Harm harm) { return harm >= Harm::lost_data && harm <= Harm::repeated_data; }
constexpr bool is_of_requests(Harm harm) { return harm == Harm::failed_requests || harm == Harm::overdue_requests; }
constexpr bool is_of_leaders(Harm harm) { return harm == Harm::several_leaders || harm == Harm::no_leader; }

}  // namespace orrery
