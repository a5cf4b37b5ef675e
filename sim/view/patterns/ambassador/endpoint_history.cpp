#include "view/patterns/ambassador/endpoint_history.h"

#include <algorithm>

#include "parts/calls/ambassador_events.h"
#include "parts/calls/caller_resets.h"
#include "patterns/ambassador/connection_events.h"

namespace orrery::view {

namespace {

struct ProxyStateEvents {
  Name begins, ends;
  std::string_view text;
};
// By ProxyState.
constexpr ProxyStateEvents kProxyStates[] = {
    {calls::kHostEjected, calls::kHostRestored, "ejected"},
    {ambassador::kEndpointRemoved, ambassador::kEndpointAdded, "removed"},
    {ambassador::kCheckFailed, ambassador::kCheckPassed, "unhealthy"},
    {calls::kPanicBegan, calls::kPanicEnded, "panic mode"},
    {ambassador::kCertificateExpired, ambassador::kCertificateIssued, "certificate expired"}};

// What those events share: the endpoint, or in panic mode an instance of its group. A certificate's events have none.
struct OfProxyState {
  NodeId host = kNoNode;
  ORRERY_FIELDS(host, _, _, _);
};

std::vector<Name> proxyStateEvents() {
  std::vector<Name> events{calls::kHostUnlisted, calls::kPoliciesSet};
  for (const ProxyStateEvents& state : kProxyStates) events.insert(events.end(), {state.begins, state.ends});
  return events;
}

}  // namespace

std::string_view ProxySpan::text() const { return kProxyStates[static_cast<std::size_t>(state)].text; }

EndpointHistory::EndpointHistory(const run_file::RunFile& file)
    : feed_(file, proxyStateEvents(), {RecordKind::crashed}) {}

void EndpointHistory::refresh() {
  feed_.read_all([&](const run_file::Event& event) { follow(event.record); });
}

void EndpointHistory::follow(const Record& record) {
  const auto close = [&](std::vector<ProxySpan>& spans) {
    if (spans.empty() || spans.back().caller != record.node || spans.back().ended != RecordId{}) return;
    spans.back().ended = record.id;
    spans.back().to = record.time;
  };
  if (record.kind == RecordKind::crashed)
    for (auto& [key, spans] : spans_) close(spans);
  // The Record does not name the callers that restart, so an update of one call ends the ejections of all.
  if (calls::is_policy_update(record))
    for (auto& [key, spans] : spans_)
      if (std::get<ProxyState>(key) == ProxyState::ejected || std::get<ProxyState>(key) == ProxyState::panic)
        close(spans);
  if (calls::is_endpoint_removal(record))
    for (const ProxyState state : {ProxyState::ejected, ProxyState::unhealthy})
      close(spans_[{state, record.as<calls::OfEndpoint>().endpoint, record.node}]);
  for (std::size_t n = 0; n < std::size(kProxyStates); ++n) {
    const bool begins = record.name == kProxyStates[n].begins.id();
    if (!begins && record.name != kProxyStates[n].ends.id()) continue;
    const auto state = static_cast<ProxyState>(n);
    const NodeId host = record.as<OfProxyState>().host;
    std::vector<ProxySpan>& spans = spans_[{state, host, record.node}];
    close(spans);
    if (begins) spans.push_back({state, record.node, host, record.id, record.time});
  }
}

std::vector<ProxySpan> EndpointHistory::all() const {
  std::vector<ProxySpan> found;
  for (const auto& [key, spans] : spans_) found.insert(found.end(), spans.begin(), spans.end());
  return found;
}

std::vector<ProxySpan> EndpointHistory::at(RecordId now) const {
  std::vector<ProxySpan> found;
  for (const auto& [key, spans] : spans_) {
    const auto later = std::ranges::upper_bound(spans, now, {}, &ProxySpan::began);
    if (later != spans.begin() && (later[-1].ended == RecordId{} || now < later[-1].ended)) found.push_back(later[-1]);
  }
  return found;
}

}  // namespace orrery::view
