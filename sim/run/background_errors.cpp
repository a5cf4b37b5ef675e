#include "run/background_errors.h"

#include <algorithm>

#include "parts/protocol/service_events.h"
#include "patterns/registry.h"
#include "run/findings/span_evidence.h"

namespace orrery {

namespace {

bool has_met_error_rate(const SpanNode& request, const RunInfo& info) {
  const SpanNode* serving = findings::failed_serving(request);
  if (serving == nullptr || serving->reason != service::kErrorAnswered.id()) return false;
  const NodeKind* kind = find_node_kind(info.nodes[index(serving->node)].kind);
  return kind != nullptr && kind->parameters->find("error_rate") != nullptr;
}

}  // namespace

bool BackgroundErrors::hold(const Record& record) {
  if (held_.empty() && record.kind != RecordKind::failed && record.kind != RecordKind::info) return false;
  held_.push_back(record);
  return true;
}

void BackgroundErrors::read(std::span<const SpanNode* const>& spans, Instant time, const RunInfo& info) {
  for (; is_holding() && !spans.empty() && spans.front()->ended < time; spans = spans.subspan(1)) {
    const SpanNode& span = *spans.front();
    if (span.role != Span::Role::request || span.end != Span::End::failed) continue;
    const auto end = std::ranges::lower_bound(held_, span.ended_by, {}, &Record::id);
    if (end != held_.end() && end->id == span.ended_by && has_met_error_rate(span, info))
      end->name = service::kErrorAnswered.id();
  }
}

}  // namespace orrery
