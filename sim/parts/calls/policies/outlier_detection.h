// Hosts that do worse than they should are ejected for a while. After Envoy's
// source/common/upstream/outlier_detection_impl.cc at commit 00c7146d, whose functions the comments name.
//
//   HEALTHY --n failures in a row (at once), or too low a success rate (at an interval)--> EJECTED
//   EJECTED --base time x times in a row is over (at an interval), or an active health check passed--> HEALTHY
//
// No host is ejected where more than a share of all would then be. A whole interval without an ejection takes one
// from the times in a row.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include <boost/container/flat_map.hpp>

#include "parts/calls/policies/host_set.h"
#include "parts/calls/policies/rows.h"

namespace orrery {

extern const PolicyRows outlier_detection_rows;
std::string contradiction_of_outlier_detection(const ParameterValues& policies);

struct OutlierSettings {
  std::int64_t consecutive = 5;  // failures in a row; 0: they do not count
  std::int64_t consecutive_gateway = 0;
  bool splits_local = false;  // attempts without a response count only for the next two rules
  std::int64_t consecutive_local = 5;
  bool by_local_success_rate = true;
  Duration interval = Duration::seconds(10);
  Duration ejection_base = Duration::seconds(30);
  Duration ejection_max = Duration::seconds(300);
  double ejected_max = 0.10;  // of the hosts
  bool always_one = false;    // one may be ejected even if it is a greater share
  bool by_success_rate = true;
  double deviation_factor = 1.9;        // standard deviations below the mean
  std::int64_t success_rate_hosts = 5;  // with enough requests, at least
  std::int64_t success_rate_requests = 100;
  bool by_failure_percentage = false;
  double failure_percentage = 0.85;  // ejected at this share of failures, or more
  std::int64_t failure_percentage_hosts = 5;
  std::int64_t failure_percentage_requests = 50;

  OutlierSettings() = default;
  explicit OutlierSettings(const ParameterValues& policies);  // has outlier_detection_rows
};

enum class OutlierReason : std::uint8_t {
  consecutive,
  success_rate,
  failure_percentage,
  time_served,
  health_check,
  max_fails,
  on_trial
};

enum class FailureOrigin : std::uint8_t {
  server,   // 500
  gateway,  // 502, 503 or 504
  local     // no response
};

struct OutlierChange {
  HostId host;
  bool is_ejected;  // or it is back
  OutlierReason reason;
  friend constexpr bool operator==(OutlierChange, OutlierChange) = default;
};

// Of all hosts of a set, which it tells whom it ejects and takes back. Nobody else may eject from that set.
class OutlierDetector {
 public:
  explicit OutlierDetector(const OutlierSettings& settings) : settings_(settings) {}

  // An answer of a host. Failures are errors of the host or no answer at all, in Envoy's words 5xx.
  std::optional<OutlierChange> on_result(HostSet& hosts, HostId host, bool is_failure, Instant now,
                                         FailureOrigin origin = FailureOrigin::server);
  // An attempt has got its connection. If local failures are split off, that is their success (onPoolReady).
  void on_connected(const HostSet& hosts, HostId host);
  // Every settings().interval: takes back those whose time is over, then judges the interval's requests.
  std::vector<OutlierChange> on_interval(HostSet& hosts, Instant now);
  // A check asked the host and it answered well: if it is ejected, it is taken back.
  std::optional<OutlierChange> on_health_check_passed(HostSet& hosts, HostId host);

  const OutlierSettings& settings() const { return settings_; }
  // How often in a row the host was ejected: its next ejection lasts the base time one more times than this.
  std::int64_t times_in_a_row(HostId host) const;
  // How many hosts of so many may be ejected at once.
  std::int64_t ejections_max(std::int64_t hosts) const;

 private:
  struct Tally {
    std::int64_t requests = 0, failures = 0;  // of the interval
    std::int64_t failures_in_a_row = 0;
  };
  struct Watched {
    Tally responses, local;
    std::int64_t gateway_failures_in_a_row = 0;
    std::int64_t times = 0;  // ejections in a row
    Instant ejected_at;
    bool has_returned = false;  // in this interval
  };
  Duration ejection_time(const Watched& host) const;
  std::optional<OutlierChange> eject(HostSet& hosts, HostId host, OutlierReason reason, Instant now);
  OutlierChange take_back(HostSet& hosts, HostId host, OutlierReason reason);
  std::vector<HostId> judged(const HostSet& hosts, Tally Watched::* tally, std::int64_t requests_min) const;
  void judge_success_rates(HostSet& hosts, Tally Watched::* tally, Instant now, std::vector<OutlierChange>& changes);

  OutlierSettings settings_;
  boost::container::flat_map<HostId, Watched> watched_;  // hosts that have answered or were ejected
};

}  // namespace orrery
