#include "patterns/ambassador/retry_limit.h"

#include <algorithm>

#include <fmt/format.h>

#include "patterns/ambassador/connection_events.h"

namespace orrery {

using namespace ambassador;
using namespace calls;

RetryLimit::RetryLimit(std::vector<NodeId> proxies, std::int64_t attempts_max)
    : proxies_(std::move(proxies)), at_start_(attempts_max), state_(proxies_.size(), Proxy{attempts_max, {}}) {}

std::string RetryLimit::claim() const {
  return "An ambassador makes no more attempts per request than retry.max_attempts allows (Envoy: num_retries)";
}

void RetryLimit::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records)
    if (const auto position = proxies_.position(record.node)) read(record, *position);
}

void RetryLimit::read(const Record& record, std::size_t position) {
  Proxy& proxy = state_[position];
  if (record.kind == RecordKind::crashed) {
    proxy = {at_start_, {}};
  } else if (record.kind != RecordKind::event) {
    return;
  } else if (const auto policies = kPoliciesSet.in(record)) {
    if (policies->change == 0) return;
    proxy.attempts_max = policies->max_attempts;
  } else if (const auto forwarded = kForwarded.in(record)) {
    Open& open = proxy.open[forwarded->operation];
    ++open.requests;
    open.allowed += proxy.attempts_max;
    open.most = std::max(open.most, proxy.attempts_max);
  } else if (const auto granted = kAttemptGranted.in(record)) {
    ++proxy.open[granted->operation].allowed;
    ++proxy.open[granted->operation].most;
  } else if (record.name == kAttempted.id()) {
    attempt(record, position);
  } else if (end_of(record)) {
    const auto open = proxy.open.find(record.as<ProxyResponse>().operation);
    if (open != proxy.open.end() && --open->second.requests == 0) proxy.open.erase(open);
  }
}

void RetryLimit::attempt(const Record& record, std::size_t position) {
  const Attempted sent = kAttempted.of(record);
  const auto found = state_[position].open.find(sent.operation);
  if (sent.attempt > 1) exercise();
  if (found == state_[position].open.end()) {
    violate(record, fmt::format("{} makes an attempt at operation {}, which is not an active request",
                                proxies_.name(position), sent.operation));
    return;
  }
  Open& open = found->second;
  if (++open.made > open.allowed || sent.attempt > open.most)
    violate(record, fmt::format("{} makes attempt {} at operation {}, but at most {} are allowed",
                                proxies_.name(position), sent.attempt, sent.operation, open.most));
}

}  // namespace orrery
