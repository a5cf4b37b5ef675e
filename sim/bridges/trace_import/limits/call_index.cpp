#include "bridges/trace_import/limits/call_index.h"

#include <algorithm>

namespace orrery::trace_import {
namespace {

void index_children(const IndexedCall& parent, CallIndex& index) {
  IndexedCall entry = parent;
  entry.parent = parent.call;
  for (RecordedCall& child : parent.call->children) {
    entry.call = &child;
    index.by_callee[child.service].push_back(entry);
    if (parent.call->kind != PeerKind::topic)
      index.by_edge[pair_key(parent.call->service, child.service)].push_back(entry);
  }
  for (RecordedCall& child : parent.call->children) {
    entry.call = &child;
    index_children(entry, index);
  }
}

template <typename Member>
std::vector<IndexedCalls> split_by(IndexedCalls calls, Member member) {
  std::vector<IndexedCalls> parts;
  for (std::size_t first = 0, end = 0; first < calls.size(); first = end) {
    while (end < calls.size() && calls[end].*member == calls[first].*member) ++end;
    parts.push_back(calls.subspan(first, end - first));
  }
  return parts;
}

}  // namespace

CallIndex index_calls(Recording& recording) {
  CallIndex index;
  for (std::size_t period = 0; period < recording.periods.size(); ++period) {
    for (RecordedTrace& trace : recording.periods[period].traces) {
      const IndexedCall root = {&trace.root, nullptr, &trace, period, recording.periods[period].time.start};
      index.by_callee[trace.root.service].push_back(root);
      index_children(root, index);
    }
  }
  return index;
}

CallGroups group_by_operation(IndexedCalls calls) {
  CallGroups groups;
  for (const IndexedCall& entry : calls) groups[entry.call->operation].push_back(entry);
  return groups;
}

std::vector<IndexedCalls> split_by_period(IndexedCalls calls) { return split_by(calls, &IndexedCall::period); }
std::vector<IndexedCalls> split_by_parent(IndexedCalls calls) { return split_by(calls, &IndexedCall::parent); }

bool is_sampled(IndexedCalls calls) {
  return std::ranges::any_of(calls, [](const IndexedCall& entry) { return entry.trace->weight > 1; });
}

bool has_failed_child(const RecordedCall& call) { return std::ranges::any_of(call.children, has_failed); }

std::int64_t exclusive_time(const RecordedCall& call) {
  const std::int64_t last = std::max(call.at_caller.end, call.at_callee.end);
  std::int64_t time = last - call.at_caller.start, covered_until = call.at_caller.start;
  if (call.kind == PeerKind::topic) return time;
  for (const RecordedCall& child : call.children) {
    const std::int64_t start = std::max(covered_until, child.at_caller.start - child.held);
    const std::int64_t end = std::min(last, child.at_caller.end);
    if (end <= start) continue;
    time -= end - start;
    covered_until = end;
  }
  return time;
}

}  // namespace orrery::trace_import
