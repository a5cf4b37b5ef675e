// A pattern is one folder of sim/patterns/; its pattern.cpp says here all that the rest of Orrery knows of it.
#pragma once

#include <memory>
#include <span>
#include <string_view>
#include <vector>

#include "faults/fault.h"
#include "kit/metric.h"
#include "kit/node_kind.h"

namespace orrery {

// A pattern for somebody who has never heard of it, in sentences.
struct Explanation {
  std::string_view title;     // "Circuit breaker"
  std::string_view everyday;  // what it is like in everyday life
  std::string_view does;
  std::string_view good_for;
  std::string_view costs;
  std::string_view systems;    // the real ones that do it
  std::string_view first;      // the scenario to begin with: "circuit-breaker/first-trip"
  std::string_view also = {};  // other words by which people look for it
};

// A word of the field that a pattern's stories and pictures use.
struct Definition {
  std::string_view word;
  std::string_view means;  // no full stop at its end
};

struct Pattern {
  std::string_view name;         // "leader-election", as the folder of its scenarios
  Explanation explanation = {};  // without a title: what all patterns stand on
  std::vector<Definition> terms = {};
  std::span<const NodeKind> kinds = {};
  std::vector<const MetricFamily*> metrics = {};
  std::span<const FaultVerb> orders = {};  // what an operator can tell its nodes, as verbs of faults
  // Asked of every group, whatever its kind: what the pattern holds against it beside the checkers of the kind.
  std::vector<std::unique_ptr<Checker>> (*make_checkers)(const CheckedGroup& group) = nullptr;
};

// patterns/patterns.cpp has the table.
std::span<const Pattern* const> patterns();
const Pattern* find_pattern(std::string_view name);  // nullptr where there is none, here and below

// What all patterns declare, in their order.
std::span<const NodeKind> node_kinds();
const NodeKind* find_node_kind(std::string_view name);
// Those of the kind and those of the patterns.
std::vector<std::unique_ptr<Checker>> make_checkers(const NodeKind& kind, const CheckedGroup& group);
// The general verbs, then the patterns' orders.
std::span<const FaultVerb> fault_verbs();
const FaultVerb* find_fault_verb(std::string_view name);
const DomainEvent* find_event(NameId event);
const MessageType* find_message(NameId message);
// Metrics in the order of their families, those of messages last.
std::span<const MetricFamily* const> metric_families();
std::vector<const Metric*> metrics();
const Metric* find_metric(std::string_view name);
const MetricFamily& family_of(const Metric& metric);  // of one that a pattern declares

}  // namespace orrery
