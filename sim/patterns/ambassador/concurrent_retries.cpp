#include "patterns/ambassador/concurrent_retries.h"

#include <algorithm>

#include <fmt/format.h>

namespace orrery {

using namespace ambassador;
using namespace calls;

ConcurrentRetries::ConcurrentRetries(std::vector<NodeId> proxies, const CheckedBudget& budget)
    : proxies_(std::move(proxies)), budget_(budget), state_(proxies_.size()) {}

std::string ConcurrentRetries::claim() const {
  return "An ambassador's concurrent retries never exceed its retry budget, which is a fixed number or a percentage of "
         "active requests (Envoy: max_retries, retry_budget)";
}

void ConcurrentRetries::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records)
    if (const auto position = proxies_.position(record.node)) read(record, *position);
}

void ConcurrentRetries::read(const Record& record, std::size_t position) {
  Proxy& proxy = state_[position];
  ages_.read(record);
  if (record.kind == RecordKind::crashed) {
    proxy = Proxy();
  } else if (RequestAges::is_change(record)) {
    proxy.under_way.clear();
    proxy.has_other_budget = (kPoliciesSet.of(record).change & kBudgetChanged) != 0;
  } else if (record.kind != RecordKind::event) {
    return;
  } else if (const auto forwarded = kForwarded.in(record)) {
    ++proxy.open[forwarded->operation];
    ++proxy.active;
  } else if (end_of(record)) {
    // One that was never forwarded ends too, and was not active.
    const OperationNumber operation = record.as<ProxyResponse>().operation;
    const auto open = proxy.open.find(operation);
    if (open == proxy.open.end()) return;
    --proxy.active;
    if (--open->second == 0) proxy.open.erase(open);
    const auto first = proxy.under_way.lower_bound({operation, NodeId{0}});
    proxy.under_way.erase(first, proxy.under_way.lower_bound({operation + 1, NodeId{0}}));
  } else if (record.name == kRetryAdmitted.id() && !ages_.may_be_old(record)) {
    admit(record, position);
  }
}

void ConcurrentRetries::admit(const Record& record, std::size_t position) {
  Proxy& proxy = state_[position];
  const CallAttempt retry = kRetryAdmitted.of(record);
  proxy.under_way.insert({retry.operation, retry.client});
  if (proxy.has_other_budget) return;
  exercise();
  const auto of_active =
      static_cast<std::int64_t>(budget_.share * static_cast<double>(proxy.active * budget_.tries_each) + 1e-9);
  const std::int64_t limit = std::max(budget_.most, of_active);
  const auto under_way = static_cast<std::int64_t>(proxy.under_way.size());
  if (under_way <= limit) return;
  violate(record, fmt::format("{} has {} retries in flight for {} requests, but at most {} are allowed",
                              proxies_.name(position), under_way, proxy.active, limit));
}

}  // namespace orrery
