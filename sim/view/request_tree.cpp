#include "view/request_tree.h"

#include <algorithm>
#include <utility>

#include "base/core/check.h"

namespace orrery::requests {
namespace {

// The log has no span for the operation of a step, nor for a request that is open in an incomplete file.
Span span_of_operation(const run_file::RunFile& file, const Record& invoked) {
  Span span{.node = invoked.node,
            .name = invoked.name,
            .began_by = invoked.id,
            .ended_by = invoked.id,
            .began = invoked.time,
            .ended = std::max(invoked.time, file.reached())};
  for (const run_file::Operation& one : file.operations(invoked.id, invoked.id)) {
    if (!one.ended || !one.took) continue;
    span.ended_by = *one.ended;
    span.ended = invoked.time + *one.took;
    span.end = one.outcome == "ok" ? Span::End::ok : Span::End::failed;
  }
  return span;
}

// The call of a step's operation. A handler begins its calls to a group in the order of their operations.
SpanId call_of_step(const run_file::RunFile& file, const Record& invoked, const std::vector<Span>& spans) {
  const auto& nodes = file.info().nodes;
  auto earlier = std::ranges::count_if(
      file.events(invoked.cause, number(invoked.id) - number(invoked.cause)), [&](const run_file::Event& one) {
        return one.record.kind == RecordKind::invoked && one.record.peer == invoked.peer;
      });
  for (const Span& span : spans)
    if (span.call == span.id && span.began_by == invoked.cause && span.peer != kNoNode &&
        nodes[index(span.peer)].group == nodes[index(invoked.peer)].group && earlier-- == 0)
      return span.id;
  return kNoSpan;
}

}  // namespace

RequestTree::RequestTree(const run_file::RunFile& file, const Record& invoked) {
  ORRERY_CHECK(invoked.kind == RecordKind::invoked, "the first Record of an operation");
  const bool is_step = invoked.peer != kNoNode;
  std::vector<Span> found = is_step ? std::vector<Span>() : file.spans_of(invoked.as<records::Invoked>().operation);
  const bool has_root = !found.empty() && found.front().role == Span::Role::request;
  spans_.push_back({has_root ? found.front() : span_of_operation(file, invoked)});
  if (is_step) {
    file.for_each_span(root().began, root().ended, [&](const Span& span) { found.push_back(span); });
    std::ranges::sort(found, {}, &Span::id);
  }
  const SpanId call = is_step ? call_of_step(file, invoked, found) : kNoSpan;
  for (const Span& span : found) {
    if (span.role == Span::Role::request || span.began < root().began) continue;
    const auto parent = std::ranges::lower_bound(spans_, span.parent, {}, &Span::id);
    if (span.parent != kNoSpan && parent != spans_.end() && parent->id == span.parent)
      add(span, *parent);
    else if (!is_step || (call != kNoSpan && span.call == call))
      add(span, spans_.front());
  }
}

void RequestTree::add(const Span& span, SpanNode& parent) {
  SpanNode& node = spans_.emplace_back(SpanNode{span});
  node.above = &parent;
  node.previous = std::exchange(parent.last_child, &node);
}

const SpanNode* serving_of(const SpanNode& attempt) {
  const SpanNode* first = nullptr;
  for (const SpanNode* child = attempt.last_child; child != nullptr; child = child->previous)
    if (child->role == Span::Role::serving) first = child;
  return first;
}

NodeId source_of(const SpanNode& processing) {
  // A publisher's or a relay's event is at the broker to which it was last sent.
  const SpanNode& producer = *processing.above;
  if (producer.role == Span::Role::attempt) return producer.peer;
  for (const SpanNode* one = processing.previous; one != nullptr; one = one->previous)
    if (one->role == Span::Role::attempt && producer.role != Span::Role::serving) return one->peer;
  return producer.node;
}

}  // namespace orrery::requests
