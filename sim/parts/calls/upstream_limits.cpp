#include "parts/calls/upstream_limits.h"

#include <algorithm>

#include "base/core/check.h"

namespace orrery {

bool UpstreamLimits::has_connection(NodeId host) const {
  if (pending_.empty() && under_way_ < thresholds_.connections_max) return true;
  const auto load = hosts_.find(host);
  return load == hosts_.end() || load->second.tries + load->second.pending == 0;
}

UpstreamLimits::Entry UpstreamLimits::enter(Attempt attempt) {
  if (has_connection(attempt.host)) return under_way_ < thresholds_.requests_max ? Entry::admitted : Entry::refused;
  if (pending() >= thresholds_.pending_max) return Entry::refused;
  pending_.push_back(attempt);
  ++hosts_[attempt.host].pending;
  return Entry::waits;
}

bool UpstreamLimits::has_room(NodeId host) const {
  return has_connection(host) && under_way_ < thresholds_.requests_max;
}

std::optional<UpstreamLimits::Attempt> UpstreamLimits::next() {
  if (pending_.empty() || under_way_ >= thresholds_.requests_max) return std::nullopt;
  auto first = pending_.begin();
  if (under_way_ >= thresholds_.connections_max) {
    const auto is_starved = [](const auto& host) { return host.second.tries == 0 && host.second.pending > 0; };
    if (std::ranges::none_of(hosts_, is_starved)) return std::nullopt;
    first = std::ranges::find_if(pending_, [&](const Attempt& waiting) { return hosts_[waiting.host].tries == 0; });
  }
  const Attempt attempt = *first;
  pending_.erase(first);
  --hosts_[attempt.host].pending;
  return attempt;
}

void UpstreamLimits::give_up(Attempt attempt) {
  hosts_[attempt.host].pending -= static_cast<std::int64_t>(std::erase(pending_, attempt));
}

void UpstreamLimits::on_try_begin(NodeId host) {
  ++under_way_;
  ++hosts_[host].tries;
}

void UpstreamLimits::on_try_end(NodeId host) {
  ORRERY_CHECK(under_way_ > 0, "a try that ends to have begun");
  --under_way_;
  --hosts_[host].tries;
}

}  // namespace orrery
