// A pattern is one folder of sim/patterns/; its pattern.cpp says here all that the rest of Orrery knows of it.
#pragma once

#include <memory>
#include <span>
#include <string_view>
#include <vector>

#include "engine/faults/fault.h"
#include "parts/kit/metric.h"
#include "parts/kit/node_kind.h"
#include "parts/kit/pattern_narrator.h"

namespace orrery {

// A pattern for somebody who has never heard of it, in sentences.
struct Explanation {
  std::string_view title;     // "Circuit breaker"
  std::string_view everyday;  // what it is like in everyday life
  std::string_view does;
  std::string_view good_for;
  std::string_view costs;
  std::string_view systems;  // the real ones that do it
  std::string_view first;    // the scenario to begin with: "circuit-breaker/first-trip"
};

// An event that can tell how a harm came about (run/findings/clues.h).
struct Clue {
  // The event of a `refusal` ends an attempt, and begins with its `operation`. A `queue` is a field with the number
  // of waiting requests. Both are evidence of single requests. The other stages are circumstances of an incident.
  enum Stage : std::uint8_t { origin, refusal, failure, queue, reaction, recovery };

  Name event;
  Stage stage = origin;
  unsigned explains = 0;  // a set of harms
  // A clause in the past tense that one such event makes true; see parts/kit/phrase_text.h. {node}, {peer}, {a}, {b} and
  // {time} are those of one event, and {duration} is its a. {group} and {target} are the groups of its node and peer.
  // {nodes} and {peers} are those of all such events. run/findings/clauses.cpp has the other gaps.
  std::string_view told;
  bool (*counts)(const Record&) = nullptr;  // nullptr: every such event
};
// The first fields of any event, as its clue reads them.
struct ClueFields {
  NodeId peer = kNoNode;
  std::int64_t amount = 0, detail = 0;  // {a} and {b}
  ORRERY_FIELDS(peer, amount, detail, _);
};
inline bool has_amount(const Record& event) { return event.as<ClueFields>().amount > 0; }

struct Pattern {
  std::string_view name;         // "leader-election", as the folder of its scenarios
  Explanation explanation = {};  // without a title: what all patterns stand on
  std::span<const NodeKind> kinds = {};
  std::vector<const MetricFamily*> metrics = {};
  std::span<const FaultVerb> orders = {};  // what an operator can tell its nodes, as verbs of faults
  // Asked of every group, whatever its kind: what the pattern holds against it beside the checkers of the kind.
  std::vector<std::unique_ptr<Checker>> (*make_checkers)(const CheckedGroup& group) = nullptr;
  std::unique_ptr<PatternNarrator> (*make_narrator)(const RunInfo& info) = nullptr;
  std::vector<Clue> clues = {};  // within a stage, the most telling first
};

}  // namespace orrery
