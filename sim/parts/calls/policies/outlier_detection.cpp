#include "parts/calls/policies/outlier_detection.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "parts/calls/policies/parts.h"

namespace orrery {

namespace {

constexpr Parameter kOutlierRows[] = {
    {"outlier_detection", ParameterType::section, "none", "",
     "Outlier detection (passive health checking): temporarily ejects failing hosts from load balancing",
     described_as("none: has no outlier detection[ to eject a failing {1} node]|"
                  "has outlier detection[, which ejects a failing {1} node for a while]")},
    {"outlier_detection.consecutive", ParameterType::integer, "5", "0..1000000",
     "Number of consecutive failed requests after which a host is ejected from load balancing; 0 disables this rule "
     "(Envoy: consecutive_5xx)"},
    {"outlier_detection.consecutive_gateway", ParameterType::integer, "0", "0..1000000",
     "Like `consecutive`, but a response with the status 500 ends the series; 0 disables this rule (Envoy: "
     "consecutive_gateway_failure)"},
    {"outlier_detection.local_origin", ParameterType::section, "none", "",
     "Separate rules for timeouts and for refused or broken connections. The other rules then see only responses "
     "(Envoy: split_external_local_origin_errors)"},
    {"outlier_detection.local_origin.consecutive", ParameterType::integer, "5", "0..1000000",
     "Number of such failures after which a host is ejected, unless an attempt gets a connection between them; 0 "
     "disables this rule (Envoy: consecutive_local_origin_failure)"},
    {"outlier_detection.local_origin.success_rate", ParameterType::boolean, "true", "",
     "Eject a host from load balancing if it has far more such failures than the others, as success_rate does"},
    {"outlier_detection.interval", ParameterType::duration, "10s", "1ms..24h",
     "Interval between checks of the hosts' success rates. Each check also returns ejected hosts to load balancing if "
     "their ejection time is over"},
    {"outlier_detection.ejection", ParameterType::duration_range, "30s..300s", "1ms..24h",
     "How long a failing host is ejected from load balancing, written base..max. The first ejection lasts base, the "
     "second in a row twice as long, the third three times, up to max (Envoy: base_ejection_time, max_ejection_time)"},
    {"outlier_detection.max_ejected", ParameterType::percent, "10%", "",
     "Maximum percentage of hosts that can be ejected from load balancing at the same time (Envoy: "
     "max_ejection_percent)",
     against(harms::kRequests, "50%")},
    {"outlier_detection.always_one", ParameterType::boolean, "false", "",
     "Allow one failing host to be ejected from load balancing even if that exceeds the max_ejected percentage (Envoy: "
     "always_eject_one_host)"},
    {"outlier_detection.success_rate", ParameterType::boolean, "true", "",
     "Eject a host from load balancing if its success rate is far below the mean of all hosts. The `deviations` "
     "setting says how far"},
    {"outlier_detection.deviations", ParameterType::number, "1.9", "0..100",
     "A host is ejected from load balancing if its success rate is more than this many standard deviations below the "
     "mean of all hosts (Envoy: success_rate_stdev_factor / 1000)"},
    {"outlier_detection.success_rate_hosts", ParameterType::integer, "5", "1..1000000",
     "Minimum number of hosts needed to compare success rates and eject the outliers. A host counts only if it "
     "received at least success_rate_requests requests since the last check (Envoy: success_rate_minimum_hosts)"},
    {"outlier_detection.success_rate_requests", ParameterType::integer, "100", "1..1000000000",
     "Minimum number of requests that a host must receive in one outlier_detection.interval for its success rate to be "
     "compared with those of other hosts (Envoy: success_rate_request_volume)"},
    {"outlier_detection.failure_percentage", ParameterType::boolean, "false", "",
     "Eject a host from load balancing if its percentage of failed requests reaches failure_share, however the other "
     "hosts perform"},
    {"outlier_detection.failure_share", ParameterType::percent, "85%", "",
     "A host is ejected from load balancing if at least this percentage of its requests fail in one "
     "outlier_detection.interval. Applies only if failure_percentage is true (Envoy: failure_percentage_threshold)"},
    {"outlier_detection.failure_hosts", ParameterType::integer, "5", "1..1000000",
     "Minimum number of hosts needed before any is ejected for its percentage of failed requests. A host counts only "
     "if it received at least failure_requests requests since the last check (Envoy: "
     "failure_percentage_minimum_hosts)"},
    {"outlier_detection.failure_requests", ParameterType::integer, "50", "1..1000000000",
     "Minimum number of requests that a host must receive in one outlier_detection.interval before it can be ejected "
     "for its percentage of failed requests (Envoy: failure_percentage_request_volume)"},
};

// Counts a result, and returns whether it completes a series of `length` failures.
bool completes_series(std::int64_t& failures_in_a_row, bool is_failure, std::int64_t length) {
  failures_in_a_row = is_failure ? failures_in_a_row + 1 : 0;
  if (!is_failure || failures_in_a_row != length) return false;
  failures_in_a_row = 0;
  return true;
}

double success_rate(std::int64_t requests, std::int64_t failures) {
  return 100.0 * static_cast<double>(requests - failures) / static_cast<double>(requests);
}

}  // namespace

constinit const PolicyRows outlier_detection_rows = kOutlierRows;

std::string contradiction_of_outlier_detection(const ParameterValues& policies) {
  if (!policies.has("outlier_detection")) return {};
  const bool looks_at_nothing = policies.integer("outlier_detection.consecutive") == 0 &&
                                policies.integer("outlier_detection.consecutive_gateway") == 0 &&
                                !policies.has("outlier_detection.local_origin") &&
                                !policies.boolean("outlier_detection.success_rate") &&
                                !policies.boolean("outlier_detection.failure_percentage");
  if (looks_at_nothing)
    return "outlier_detection has no active rule: set consecutive above 0, or enable success_rate or "
           "failure_percentage";
  if (policies.number("outlier_detection.max_ejected") == 0 && !policies.boolean("outlier_detection.always_one"))
    return fmt::format("outlier_detection.max_ejected ({}) allows no ejections: raise it or remove outlier_detection",
                       policies.text("outlier_detection.max_ejected"));
  return {};
}

OutlierSettings::OutlierSettings(const ParameterValues& policies)
    : consecutive(policies.integer("outlier_detection.consecutive")),
      consecutive_gateway(policies.integer("outlier_detection.consecutive_gateway")),
      splits_local(policies.has("outlier_detection.local_origin")),
      consecutive_local(policies.integer("outlier_detection.local_origin.consecutive")),
      by_local_success_rate(policies.boolean("outlier_detection.local_origin.success_rate")),
      interval(policies.duration("outlier_detection.interval")),
      ejection_base(policies.duration_range("outlier_detection.ejection").low),
      ejection_max(policies.duration_range("outlier_detection.ejection").high),
      ejected_max(policies.number("outlier_detection.max_ejected")),
      always_one(policies.boolean("outlier_detection.always_one")),
      by_success_rate(policies.boolean("outlier_detection.success_rate")),
      deviation_factor(policies.number("outlier_detection.deviations")),
      success_rate_hosts(policies.integer("outlier_detection.success_rate_hosts")),
      success_rate_requests(policies.integer("outlier_detection.success_rate_requests")),
      by_failure_percentage(policies.boolean("outlier_detection.failure_percentage")),
      failure_percentage(policies.number("outlier_detection.failure_share")),
      failure_percentage_hosts(policies.integer("outlier_detection.failure_hosts")),
      failure_percentage_requests(policies.integer("outlier_detection.failure_requests")) {}

std::optional<OutlierChange> OutlierDetector::on_result(HostSet& hosts, HostId host, bool is_failure, Instant now,
                                                        FailureOrigin origin) {
  if (!hosts.is_member(host)) return {};
  Watched& known = watched_[host];
  const bool is_local = is_failure && origin == FailureOrigin::local && settings_.splits_local;
  Tally& tally = is_local ? known.local : known.responses;
  ++tally.requests;
  if (is_failure) ++tally.failures;
  const bool is_gateway_series =
      !is_local && completes_series(known.gateway_failures_in_a_row, is_failure && origin != FailureOrigin::server,
                                    settings_.consecutive_gateway);
  const bool is_series = completes_series(tally.failures_in_a_row, is_failure,
                                          is_local ? settings_.consecutive_local : settings_.consecutive);
  return is_series || is_gateway_series ? eject(hosts, host, OutlierReason::consecutive, now) : std::nullopt;
}

void OutlierDetector::on_connected(const HostSet& hosts, HostId host) {
  if (!settings_.splits_local || !hosts.is_member(host)) return;
  Tally& tally = watched_[host].local;
  ++tally.requests;
  tally.failures_in_a_row = 0;
}

std::vector<OutlierChange> OutlierDetector::on_interval(HostSet& hosts, Instant now) {
  std::vector<OutlierChange> changes;
  for (const auto& [host, known] : watched_)
    if (hosts.is_ejected(host) && now - known.ejected_at >= ejection_time(known))
      changes.push_back(take_back(hosts, host, OutlierReason::time_served));
  // Both rules count their hosts before either ejects one (processSuccessRateEjections).
  std::vector<HostId> candidates = judged(hosts, &Watched::responses, settings_.failure_percentage_requests);
  if (!settings_.by_failure_percentage || std::ssize(candidates) < settings_.failure_percentage_hosts)
    candidates.clear();
  if (settings_.by_success_rate) judge_success_rates(hosts, &Watched::responses, now, changes);
  for (const HostId host : candidates) {
    const Tally& known = watched_.at(host).responses;
    if (known.failures * kWhole < known.requests * billionths(settings_.failure_percentage)) continue;
    if (const auto change = eject(hosts, host, OutlierReason::failure_percentage, now)) changes.push_back(*change);
  }
  if (settings_.splits_local && settings_.by_local_success_rate)
    judge_success_rates(hosts, &Watched::local, now, changes);
  // The multiplier falls last, so it grows for a host that each verdict ejects again (onIntervalTimer).
  for (auto& [host, known] : watched_) {
    if (!hosts.is_ejected(host) && !known.has_returned && known.times > 0) --known.times;
    known.has_returned = false;
    for (Tally* tally : {&known.responses, &known.local}) tally->requests = tally->failures = 0;
  }
  return changes;
}

// A host that is not ejected keeps its consecutive failures (initialize).
std::optional<OutlierChange> OutlierDetector::on_health_check_passed(HostSet& hosts, HostId host) {
  if (!hosts.is_ejected(host)) return {};
  return take_back(hosts, host, OutlierReason::health_check);
}

std::int64_t OutlierDetector::times_in_a_row(HostId host) const {
  const auto known = watched_.find(host);
  return known == watched_.end() ? 0 : known->second.times;
}

std::int64_t OutlierDetector::ejections_max(std::int64_t hosts) const {
  return std::max<std::int64_t>(settings_.always_one ? 1 : 0, share_of(hosts, billionths(settings_.ejected_max)));
}

Duration OutlierDetector::ejection_time(const Watched& host) const {
  return std::min(settings_.ejection_base * host.times, settings_.ejection_max);
}

std::optional<OutlierChange> OutlierDetector::eject(HostSet& hosts, HostId host, OutlierReason reason, Instant now) {
  const auto members = static_cast<std::int64_t>(hosts.members().size());
  if (hosts.is_ejected(host) || hosts.ejected_count() >= ejections_max(members)) return {};
  Watched& known = watched_[host];
  known.ejected_at = now;
  // As Envoy bounds it: by one more than the longest ejection needs, so that it takes an interval longer to come down.
  if (settings_.ejection_base * known.times < settings_.ejection_max + settings_.ejection_base) ++known.times;
  hosts.eject(host);
  return OutlierChange{host, true, reason};
}

OutlierChange OutlierDetector::take_back(HostSet& hosts, HostId host, OutlierReason reason) {
  // What it did before must not eject it again after a few more failures.
  Watched& known = watched_[host];
  known.responses.failures_in_a_row = known.local.failures_in_a_row = known.gateway_failures_in_a_row = 0;
  known.has_returned = true;
  hosts.restore(host);
  return {host, false, reason};
}

std::vector<HostId> OutlierDetector::judged(const HostSet& hosts, Tally Watched::* tally,
                                            std::int64_t requests_min) const {
  std::vector<HostId> enough;
  for (const auto& [host, known] : watched_)
    if (hosts.is_member(host) && !hosts.is_ejected(host) && (known.*tally).requests >= requests_min)
      enough.push_back(host);
  return enough;
}

void OutlierDetector::judge_success_rates(HostSet& hosts, Tally Watched::* tally, Instant now,
                                          std::vector<OutlierChange>& changes) {
  const std::vector<HostId> enough = judged(hosts, tally, settings_.success_rate_requests);
  if (enough.empty() || static_cast<std::int64_t>(enough.size()) < settings_.success_rate_hosts) return;
  const auto rate = [&](HostId host) {
    const Tally& known = watched_.at(host).*tally;
    return success_rate(known.requests, known.failures);
  };
  const auto count = static_cast<double>(enough.size());
  double mean = 0, variance = 0;
  for (const HostId host : enough) mean += rate(host);
  mean /= count;
  for (const HostId host : enough) variance += (rate(host) - mean) * (rate(host) - mean) / count;
  const double threshold = mean - settings_.deviation_factor * std::sqrt(variance);
  for (const HostId host : enough) {
    if (rate(host) >= threshold) continue;
    if (const auto change = eject(hosts, host, OutlierReason::success_rate, now)) changes.push_back(*change);
  }
}

}  // namespace orrery
