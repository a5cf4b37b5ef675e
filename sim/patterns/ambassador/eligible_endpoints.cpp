#include "patterns/ambassador/eligible_endpoints.h"

#include <fmt/format.h>

namespace orrery {

using namespace ambassador;
using namespace calls;

EligibleEndpoints::EligibleEndpoints(std::vector<NodeId> proxies, bool retries_stay, std::size_t processes)
    : proxies_(std::move(proxies)), state_(proxies_.size()), retries_stay_(retries_stay), processes_(processes) {}

std::string EligibleEndpoints::claim() const {
  return "An ambassador never calls a backend that was removed from its load balancer. It calls a backend marked as "
         "failing only when too few healthy backends remain (Envoy: panic threshold, outlier detection)";
}

void EligibleEndpoints::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records)
    if (const auto position = proxies_.position(record.node)) read(record, *position);
}

void EligibleEndpoints::read(const Record& record, std::size_t position) {
  Proxy& proxy = state_[position];
  if (record.kind == RecordKind::crashed) proxy = Proxy();
  ages_.read(record);
  if (record.kind != RecordKind::event) return;
  if (RequestAges::is_change(record)) {
    proxy.is_reconfigured = true;
    proxy.ejected.clear();
    proxy.processes_in_panic = 0;
  }
  if (record.name == kAttempted.id() || record.name == kHedged.id()) return send(record, position);
  if (const auto failed = kCheckFailed.in(record)) proxy.down.insert(failed->host);
  if (const auto passed = kCheckPassed.in(record)) proxy.down.erase(passed->host);
  if (const auto ejected = kHostEjected.in(record)) proxy.ejected.insert(ejected->host);
  if (const auto restored = kHostRestored.in(record)) proxy.ejected.extract(restored->host);
  if (const auto removed = kEndpointRemoved.in(record)) proxy.removed.insert(removed->endpoint);
  if (const auto added = kEndpointAdded.in(record)) {
    proxy.down.erase(added->endpoint);
    proxy.ejected.erase(added->endpoint);
    proxy.removed.erase(added->endpoint);
  }
  if (const auto listed = kHostListed.in(record)) proxy.unlisted.erase(listed->endpoint);
  if (const auto unlisted = kHostUnlisted.in(record)) {
    proxy.unlisted.insert(unlisted->endpoint);
    proxy.down.erase(unlisted->endpoint);
    proxy.ejected.erase(unlisted->endpoint);
  }
  if (record.name == kPanicBegan.id()) ++proxy.processes_in_panic;
  if (record.name == kPanicEnded.id()) --proxy.processes_in_panic;
}

void EligibleEndpoints::send(const Record& record, std::size_t position) {
  const Proxy& proxy = state_[position];
  const bool uses_all = proxy.down.empty() && proxy.ejected.empty() && proxy.removed.empty() && proxy.unlisted.empty();
  if (uses_all || ages_.may_be_old(record)) return;
  exercise();
  const auto sent = record.as<CallAttempt>();
  const std::string what =
      fmt::format("{} sends operation {} to {}", proxies_.name(position), sent.operation, proxies_.name(sent.target));
  const bool may_stay = sent.attempt > 1 && (retries_stay_ || proxy.is_reconfigured);
  if (proxy.removed.contains(sent.target)) {
    violate(record, what + ", which was removed");
  } else if (proxy.unlisted.contains(sent.target)) {
    violate(record, what + ", which is not on the endpoint list");
  } else if (proxy.down.contains(sent.target) && !may_stay && proxy.processes_in_panic == 0) {
    violate(record, what + ", which is marked unhealthy, outside panic mode");
  } else if (proxy.ejected.count(sent.target) >= processes_ && proxy.processes_in_panic == 0) {
    violate(record, what + ", which is ejected, outside panic mode");
  }
}

}  // namespace orrery
