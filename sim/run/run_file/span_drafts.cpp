#include "run/run_file/span_drafts.h"

#include <algorithm>
#include <utility>

#include "base/core/check.h"
#include "base/core/trace_context.h"

namespace orrery::run_file {

SpanDraft& SpanDrafts::begin(const Span& span, SpanDraft* parent, std::int64_t operation, RecordId handler,
                             Instant time) {
  SpanDraft& draft = all_.emplace_back(SpanDraft{span, operation, parent});
  draft.request = parent != nullptr ? parent->request : operation < 0 ? kProbeRequest : span.request;
  draft.began_by = handler;
  draft.began = std::max(time, parent != nullptr ? parent->began : Instant::start());
  if (span.role == Span::Role::attempt || span.role == Span::Role::wait) draft.first = &draft;
  by_operation_.emplace(std::pair(span.node, operation), &draft);
  since_crash_[span.node].push_back(&draft);
  return draft;
}

void SpanDrafts::end(SpanDraft& span, Span::End end, RecordId handler, Instant time, NameId reason) {
  span.end = end;
  span.ended_by = handler;
  span.ended = std::max(time, span.began);
  span.reason = reason;
}

void SpanDrafts::end_all_at(const Record& crashed) {
  for (SpanDraft* span : std::exchange(since_crash_[crashed.node], {}))
    if (span->is_open()) end(*span, Span::End::crashed, crashed.id, crashed.time);
}

std::vector<Span> SpanDrafts::finish(RecordId last, Instant reached) {
  std::vector<SpanDraft*> kept;
  for (SpanDraft& span : all_) {
    if (span.role == Span::Role::attempt && span.peer == kNoNode) continue;
    if (span.is_open()) end(span, Span::End::unfinished, last, reached);
    kept.push_back(&span);
  }
  std::ranges::stable_sort(kept, {}, &Span::began);
  std::vector<Span> spans;
  spans.reserve(kept.size());
  for (SpanDraft* span : kept) {
    span->id = SpanId{spans.size() + 1};
    if (span->first != nullptr) span->call = span->first->id != kNoSpan ? span->first->id : span->id;
    if (const SpanDraft* parent = span->above) {
      span->parent = parent->id;
      if (span->first != nullptr && parent->end == Span::End::ok && parent->ended < span->ended)
        span->need = Span::Need::background;
    }
    ORRERY_CHECK(span->parent < span->id, "a parent that begins before its child");
    spans.push_back(*span);
  }
  return spans;
}

}  // namespace orrery::run_file
