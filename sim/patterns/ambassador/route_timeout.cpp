#include "patterns/ambassador/route_timeout.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/core/value_text.h"

#include "engine/faults/fault.h"

namespace orrery {

using namespace ambassador;
using namespace calls;

RouteTimeout::RouteTimeout(std::vector<NodeId> proxies, Duration timeout)
    : proxies_(std::move(proxies)), at_start_(timeout), state_(proxies_.size(), Proxy{timeout, {}}) {}

std::string RouteTimeout::claim() const {
  return "An ambassador completes every request within its `deadline` setting, the time limit for all attempts "
         "together (Envoy: route timeout)";
}

void RouteTimeout::on_start(const RunInfo& info) { proxies_.on_start(info); }

void RouteTimeout::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    if (record.kind == RecordKind::fault_began && record.as<records::Fault>().verb == kDriftVerb.id())
      clocks_are_right_ = false;
    if (const auto position = proxies_.position(record.node)) read(record, *position);
  }
}

void RouteTimeout::read(const Record& record, std::size_t position) {
  Proxy& proxy = state_[position];
  if (record.kind == RecordKind::crashed) {
    proxy = {at_start_, {}};
  } else if (record.kind == RecordKind::paused) {
    for (auto& [request, opens] : proxy.open)
      for (Open& open : opens) open.timeout = Duration();
  } else if (const auto policies = kPoliciesSet.in(record); policies && policies->change != 0) {
    proxy.timeout = policies->timeout;
  } else if (const auto accepted = kAccepted.in(record)) {
    proxy.open[accepted->operation].push_back({record, proxy.timeout});
  } else if (end_of(record)) {
    end(record, position);
  }
}

void RouteTimeout::end(const Record& record, std::size_t position) {
  const auto opens = state_[position].open.find(record.as<ProxyResponse>().operation);
  if (opens == state_[position].open.end()) return;
  const auto first = std::min_element(opens->second.begin(), opens->second.end(),
                                      [](const Open& one, const Open& other) { return one.due() < other.due(); });
  hold(*first, record, position);
  opens->second.erase(first);
  if (opens->second.empty()) state_[position].open.erase(opens);
}

void RouteTimeout::on_finish(Instant end) {
  for (std::size_t position = 0; position < state_.size(); ++position)
    for (const auto& [request, opens] : state_[position].open)
      for (const Open& open : opens) {
        if (end - open.accepted.time <= open.timeout) continue;
        Record still_open = open.accepted;
        still_open.time = end;
        hold(open, still_open, position);
      }
}

void RouteTimeout::hold(const Open& open, const Record& end, std::size_t position) {
  if (open.timeout == Duration() || !clocks_are_right_) return;
  exercise();
  const Duration took = end.time - open.accepted.time;
  if (took <= open.timeout) return;
  const OperationNumber operation = kAccepted.of(open.accepted).operation;
  violate(end, fmt::format("operation {} stays at {} for {}, but the route timeout is {}", operation,
                           proxies_.name(position), duration_text(took), duration_text(open.timeout)));
}

}  // namespace orrery
