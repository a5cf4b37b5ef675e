// Lookups over all patterns. Generic code learns about a pattern here, never from the pattern's own headers.
#pragma once

#include "parts/kit/pattern.h"

namespace orrery {

// patterns/patterns.cpp has the table.
std::span<const Pattern* const> patterns();
const Pattern* find_pattern(std::string_view name);  // nullptr where there is none, here and below

// What all patterns declare, in their order.
std::span<const NodeKind> node_kinds();
const NodeKind* find_node_kind(std::string_view name);
// Those of the kind and those of the patterns.
std::vector<std::unique_ptr<Checker>> make_checkers(const NodeKind& kind, CheckedGroup group);
// The general verbs, then the patterns' orders.
std::span<const FaultVerb> fault_verbs();
const FaultVerb* find_fault_verb(std::string_view name);
const DomainEvent* find_event(NameId event);
// Those of its kind or its event. An event that no kind declares has none.
const FieldList& fields_of(const Record& record);
const MessageType* find_message(NameId message);
// Metrics in the order of their families, those of messages last.
std::span<const MetricFamily* const> metric_families();
std::vector<const Metric*> metrics();
const Metric* find_metric(std::string_view name);
// The metric time_to_EVENT for each event, by name. metrics() does not list them.
const std::map<std::string_view, Metric>& delay_metrics();
const MetricFamily& family_of(const Metric& metric);  // of one that a pattern declares

}  // namespace orrery
