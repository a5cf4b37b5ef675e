#include "parts/metrics/request_ages.h"

#include <algorithm>

namespace orrery {

using namespace ambassador;
using namespace calls;

// An end does not say whose operation it is: of several clients' operations of one number the oldest is taken.
void RequestAges::read(const Record& record) {
  if (record.kind == RecordKind::crashed) {
    proxies_.erase(record.node);
  } else if (record.kind != RecordKind::event) {
    return;
  } else if (const auto forwarded = kForwarded.in(record)) {
    proxies_[record.node].open[forwarded->operation].push_back({forwarded->client, false});
  } else if (record.name == kOldPoliciesUsed.id()) {
    announced_ = record.id;
  } else if (kPoliciesSet.is(record) && kPoliciesSet.of(record).change == 0) {
    proxies_.try_emplace(record.node);
  } else if (is_change(record) && proxies_.contains(record.node)) {
    Proxy& proxy = proxies_[record.node];
    proxy.was_changed = true;
    for (auto& [operation, requests] : proxy.open)
      for (Request& request : requests) request.is_old = true;
  } else if (end_of(record)) {
    Requests& open = proxies_[record.node].open;
    const auto requests = open.find(record.as<ProxyResponse>().operation);
    if (requests == open.end()) return;
    requests->second.erase(requests->second.begin());
    if (requests->second.empty()) open.erase(requests);
  }
}

bool RequestAges::may_be_old(const Record& record) const {
  const auto proxy = proxies_.find(record.node);
  if (proxy == proxies_.end()) return announced_ && record.id == RecordId{static_cast<std::uint64_t>(*announced_) + 1};
  if (!proxy->second.was_changed) return false;
  const auto attempt = record.as<CallAttempt>();
  const auto requests = proxy->second.open.find(attempt.operation);
  if (requests == proxy->second.open.end()) return true;
  return std::any_of(requests->second.begin(), requests->second.end(),
                     [&](const Request& request) { return request.client == attempt.client && request.is_old; });
}

}  // namespace orrery
