// The matrix of what each standard fault does to a system.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "run/outcome_change.h"
#include "study/explain/assumptions.h"
#include "study/trials/trial.h"

namespace orrery::weak_points {

enum class Stress : std::uint8_t {
  crashed,
  down,
  slow,
  hung,
  zone_lost,
  surge,
  rollout,
  bad_version,
  failing,
  leader_cut_off,
  leader_paused,
  killed,
  power_lost,
};
// It strikes at one of the moments of trials/moments.h.
constexpr bool is_aimed(Stress stress) { return stress >= Stress::leader_cut_off; }
constexpr bool is_rollout(Stress stress) { return stress == Stress::rollout || stress == Stress::bad_version; }
inline constexpr std::array kGroupStresses{Stress::crashed, Stress::down, Stress::slow, Stress::hung};
inline constexpr int kSlowdown = 10, kSurge = 2;

// How an operation depends on the nodes that a fault hits, according to the call graph.
enum class Need : std::uint8_t {
  none,
  optional,   // a failure is ignored or has a fallback, or only events come from there
  redundant,  // it needs their group, which has other instances
  required,
};

// Why the call graph does not imply a cell.
enum class Surprise : std::uint8_t {
  unrelated_fails,
  damage,
  no_recovery,
  optional_fails,
  overload,
  redundancy_fails,
  unrelated_waits,
  none,
};

using trials::Timing;

struct HarmedOperation {
  std::string client, name;
  Need need = Need::none;
  bool fails = false;                 // otherwise it is only late
  std::int64_t sent = 0, failed = 0;  // of the requests that were open during the fault
  Duration longest = {};              // the longest wait of those
  double slowdown = 1;                // their mean wait, as a multiple of that without the fault
  bool is_slower = false;             // its mean or its longest wait has grown
};

// What a fault adds to the same run without it.
struct Effect {
  // A cost that is materially higher.
  struct Added {
    Cost cost;
    std::string text;            // the words of the finding about it
    bool may_be_chance = false;  // it counts only if another seed shows it too
  };

  std::vector<Added> costs = {};  // the most severe first
  RunOutcome outcome = {}, baseline = {};
  std::vector<HarmedOperation> operations = {};
  double failed_share = 0;                // of all requests that were open during the fault
  std::optional<Duration> recovery = {};  // from the fault's end; nothing if the harm lasts until the run's end
  std::string why = {};                   // of the finding about the first cost
  std::string lasting_harm = {};          // the words of the finding that has not ended
  // These are empty unless it has Cost::damaged.
  std::vector<HarmName> damage = {};             // accepted or not; a violation may restate another one
  std::vector<HarmName> unaccepted_damage = {};  // as unaccepted_harms()

  bool is_harmless() const { return costs.empty(); }
  bool has(Cost cost) const { return std::ranges::count(costs, cost, &Added::cost) > 0; }
  bool may_be_chance() const { return std::ranges::any_of(costs, &Added::may_be_chance); }
  // That of its worst cost. Failures count as a share of the requests during the fault.
  Light light() const;
  // Sorts the more harmful effect first: violated invariants, then other damage, then the rest by colour and cost.
  std::tuple<int, std::size_t, double> severity() const;
};

struct Cell {
  enum class State : std::uint8_t { waiting, provisional, done, skipped };

  std::string target;  // a group or a zone; empty for a surge
  Stress stress = Stress::crashed;
  std::size_t instances = 0;  // of a group
  State state = State::waiting;
  Timing timing = {};
  Effect effect = {};
  Surprise surprise = Surprise::none;
  Overrides overrides = {};  // they follow those of the request
  std::string fingerprint = {};
  std::string why_skipped = {};
  std::string assumed = {};       // a sentence on the assumed values on its path; may be empty
  std::string aim = {};           // a sentence on the moment of an aimed fault; may be empty
  bool has_few_requests = false;  // too few met the fault to call it harmless
  bool has_no_baseline = false;   // it is skipped, because the run without its fault gave no result

  bool has_result() const { return state == State::provisional || state == State::done; }
  bool is_undecided() const { return has_few_requests && effect.is_harmless(); }
};

// With another value of an assumed limit, a cell becomes a weak point, or is no longer one.
struct LimitChange {
  std::size_t cell = 0;  // in Report::cells
  std::string value;     // as for --set
  Cell result;           // its overrides begin with that value

  bool adds_weak_point() const { return result.surprise != Surprise::none; }
};

struct AssumedLimit {
  std::string path, value;                // as for --set
  std::vector<LimitChange> changes = {};  // at most one that adds a weak point, and one that removes one
  bool is_settled = false;                // it has a change, or it was tried with every fault
};

struct Report {
  std::string scenario, variant;
  std::uint64_t seed = 1;
  std::vector<Cell> cells = {};         // kGroupStresses for each group, then those with a row of their own
  std::vector<std::string> notes = {};  // sentences on what limits the result
  bool is_healthy = true;               // without any fault
  std::size_t runs = 0, planned = 0;
  bool is_cut_short = false;
  explain::Assumptions assumed = {};      // those on the path of the worst result come first
  std::vector<AssumedLimit> limits = {};  // in the order of the file
  std::vector<HarmName> accepted = {};    // the scenario's list
  // As unaccepted_harms(), of the whole run without faults; nothing until that run has ended.
  std::optional<std::vector<HarmName>> harms_without_faults = {};
};

}  // namespace orrery::weak_points
