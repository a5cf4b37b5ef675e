#include "bridges/trace_import/fit/run_calls.h"

#include <algorithm>
#include <map>
#include <tuple>

#include "base/core/trace_context.h"

namespace orrery::trace_import {

namespace {

using RunSpan = orrery::Span;

struct RunGroup {
  const DraftGroup* draft = nullptr;
  TextId caller = 0;                    // under which its own calls count
  TextId topic = 0;                     // of a subscriber
  std::map<NameId, TextId> operations;  // by handler
};

std::map<std::string_view, RunGroup> run_groups(const Draft& draft) {
  std::map<std::string_view, RunGroup> groups;
  for (const DraftGroup& group : draft.groups) {
    RunGroup& own = groups[group.name];
    own.draft = &group;
    for (const DraftHandler& handler : group.handlers)
      if (handler.operation) own.operations[name_id(handler.name)] = *handler.operation;
    if (group.kind == DraftGroup::Kind::subscriber)
      own.topic = std::ranges::find(draft.groups, group.topic, &DraftGroup::name)->service;
    // A subscriber without operations only passes the topic's messages on. A client has neither.
    own.caller = own.operations.empty() ? own.topic : group.service;
  }
  return groups;
}

// For each span, when its request began. A parent comes before its children.
std::vector<Instant> request_starts(const traces::RunSpans& spans) {
  std::vector<Instant> starts;
  starts.reserve(spans.all.size());
  for (const RunSpan& span : spans.all) {
    const auto parent = std::ranges::lower_bound(spans.all, span.parent, {}, &RunSpan::id);
    const bool has_parent = parent != spans.all.end() && parent->id == span.parent;
    starts.push_back(has_parent ? starts[parent - spans.all.begin()] : span.began);
  }
  return starts;
}

// A request that the end of the run has cut short lacks calls, so the count stops at the first one. Under a growing
// backlog that can be very early, and the first half of the run counts in any case.
double counted_seconds(const traces::RunSpans& spans, const std::vector<Instant>& starts) {
  if (starts.empty()) return 0;
  Instant end = std::ranges::max(starts);
  const double half = (end - Instant::start()).seconds() / 2;
  for (std::size_t i = 0; i < starts.size(); ++i)
    if (spans.all[i].end == RunSpan::End::unfinished) end = std::min(end, starts[i]);
  return std::max(half, (end - Instant::start()).seconds());
}

}  // namespace

SimulatedCalls count_run_calls(const Draft& draft, const Scenario& scenario, const traces::RunSpans& spans) {
  const std::map<std::string_view, RunGroup> groups = run_groups(draft);
  const auto group_of = [&](NodeId node) -> const RunGroup& {
    return groups.at(scenario.placements[index(node)].group);
  };
  const std::vector<Instant> starts = request_starts(spans);
  SimulatedCalls run{counted_seconds(spans, starts), {}};
  std::map<std::tuple<TextId, TextId, TextId>, std::int64_t> counts;
  for (std::size_t i = 0; i < starts.size(); ++i) {
    const RunSpan& span = spans.all[i];
    const bool is_sent = span.role == RunSpan::Role::attempt && span.end != RunSpan::End::blocked;
    if ((!is_sent && span.role != RunSpan::Role::processing) || span.request == kProbeRequest ||
        (starts[i] - Instant::start()).seconds() > run.seconds)
      continue;
    const RunGroup& callee = group_of(is_sent ? span.peer : span.node);
    const TextId caller = is_sent ? group_of(span.node).caller : callee.topic;
    if (const auto operation = callee.operations.find(span.name); operation != callee.operations.end())
      ++counts[{caller, callee.draft->service, operation->second}];
    else if (is_sent && callee.draft->kind == DraftGroup::Kind::topic)
      ++counts[{caller, callee.draft->service, 0}];
  }
  for (const auto& [key, count] : counts)
    run.calls.push_back({std::get<0>(key), std::get<1>(key), std::get<2>(key), count});
  return run;
}

}  // namespace orrery::trace_import
