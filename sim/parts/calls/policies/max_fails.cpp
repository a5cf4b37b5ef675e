#include "parts/calls/policies/max_fails.h"

#include "parts/protocol/ticks.h"

namespace orrery {

namespace {

constexpr Parameter kMaxFailsRows[] = {
    {"max_fails", ParameterType::integer, "0", "0..1000000",
     "Number of timeouts, broken connections and retried error responses after which a host is left out "
     "for fail_timeout. The only host of a group is never left out. 0 disables this check (nginx: max_fails)",
     against(harms::kRequests, "0")},
    {"fail_timeout", ParameterType::duration, "none", "0s..24h",
     "Time without a failure after which a host that has reached max_fails gets one trial request. If that succeeds, "
     "its failures are forgotten. If unset, 10s (nginx: fail_timeout)"},
};

Instant whole_second(Instant time) { return Ticks(Duration::seconds(1)).at_or_before(time); }

}  // namespace

constinit const PolicyRows max_fails_rows = kMaxFailsRows;

std::string contradiction_of_max_fails(const ParameterValues& policies) {
  if (policies.integer("max_fails") == 0)
    return policies.has("fail_timeout") ? "fail_timeout requires max_fails above 0" : "";
  return policies.has("outlier_detection") ? "outlier_detection replaces max_fails: set max_fails to 0" : "";
}

MaxFails::Settings::Settings(const ParameterValues& policies)
    : failures_max(policies.integer("max_fails")),
      timeout(policies.has("fail_timeout") ? policies.duration("fail_timeout") : Duration::seconds(10)) {}

bool MaxFails::is_due(const Failures& failures, Instant now) const {
  return whole_second(now) - failures.checked > settings_.timeout;
}

std::vector<OutlierChange> MaxFails::restore_due(HostSet& hosts, Instant now) {
  std::vector<OutlierChange> changes;
  for (const auto& [host, failures] : failures_) {
    if (!hosts.is_ejected(host) || !is_due(failures, now)) continue;
    hosts.restore(host);
    changes.push_back({host, false, OutlierReason::time_served});
  }
  return changes;
}

std::optional<OutlierChange> MaxFails::on_sent(HostSet& hosts, HostId host, Instant now) {
  const auto known = failures_.find(host);
  if (known == failures_.end() || !is_due(known->second, now)) return {};
  known->second.checked = whole_second(now);
  return eject_if_failed(hosts, host, OutlierReason::on_trial);
}

std::optional<OutlierChange> MaxFails::on_result(HostSet& hosts, HostId host, bool is_failure, Instant now) {
  if (is_failure) {
    Failures& failures = failures_[host];
    failures = {failures.count + 1, whole_second(now), whole_second(now)};
    return eject_if_failed(hosts, host, OutlierReason::max_fails);
  }
  const auto known = failures_.find(host);
  if (known == failures_.end() || known->second.latest == known->second.checked) return {};
  failures_.erase(known);
  if (!hosts.is_ejected(host)) return {};
  hosts.restore(host);
  return OutlierChange{host, false, OutlierReason::on_trial};
}

std::optional<OutlierChange> MaxFails::eject_if_failed(HostSet& hosts, HostId host, OutlierReason reason) {
  const bool can_eject = hosts.members().size() > 1 && hosts.is_member(host) && !hosts.is_ejected(host);
  if (!can_eject || failures_.at(host).count < settings_.failures_max) return {};
  hosts.eject(host);
  return OutlierChange{host, true, reason};
}

}  // namespace orrery
