#include "view/patterns/ambassador/proxy_spans.h"

#include <algorithm>

#include "patterns/ambassador/connection_events.h"

namespace orrery::view {

namespace {

// By ProxyState.
constexpr std::string_view kProxyStateTexts[] = {"ejected", "removed", "unhealthy", "panic mode",
                                                 "certificate expired"};
static_assert(std::to_underlying(ProxyState::panic) == std::to_underlying(calls::EndpointHistory::State::panic));

std::vector<Name> proxyStateEvents() {
  std::vector<Name> events = calls::EndpointHistory::events();
  events.insert(events.end(), {ambassador::kCertificateExpired, ambassador::kCertificateIssued});
  return events;
}

}  // namespace

std::string_view ProxySpan::text() const { return kProxyStateTexts[static_cast<std::size_t>(state)]; }

ProxySpans::ProxySpans(const run_file::RunFile& file) : feed_(file, proxyStateEvents(), {RecordKind::crashed}) {}

void ProxySpans::refresh() {
  feed_.read_all([&](const run_file::Event& event) { follow(event.record); });
}

void ProxySpans::follow(const Record& record) {
  for (const auto& [state, host, holds] : history_.follow(record))
    set(static_cast<ProxyState>(state), host, holds, record);
  const bool expires = ambassador::kCertificateExpired.is(record);
  if (expires || ambassador::kCertificateIssued.is(record) || record.kind == RecordKind::crashed)
    set(ProxyState::certificateExpired, kNoNode, expires, record);
}

void ProxySpans::set(ProxyState state, NodeId host, bool holds, const Record& record) {
  std::vector<ProxySpan>& spans = spans_[{state, host, record.node}];
  if (!spans.empty() && spans.back().ended == RecordId{}) {
    spans.back().ended = record.id;
    spans.back().to = record.time;
  }
  if (holds) spans.push_back({state, record.node, host, record.id, record.time});
}

std::vector<ProxySpan> ProxySpans::all() const {
  std::vector<ProxySpan> found;
  for (const auto& [key, spans] : spans_) found.insert(found.end(), spans.begin(), spans.end());
  return found;
}

std::vector<ProxySpan> ProxySpans::at(RecordId now) const {
  std::vector<ProxySpan> found;
  for (const auto& [key, spans] : spans_) {
    const auto later = std::ranges::upper_bound(spans, now, {}, &ProxySpan::began);
    if (later != spans.begin() && (later[-1].ended == RecordId{} || now < later[-1].ended)) found.push_back(later[-1]);
  }
  return found;
}

}  // namespace orrery::view
