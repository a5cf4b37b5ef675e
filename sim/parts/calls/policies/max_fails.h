// nginx's passive health check (ngx_http_upstream_round_robin.c). Failures need not be consecutive, and time counts in
// whole seconds.
//
//   in use --max_fails failures--> left out --no failure for fail_timeout--> one trial request --it succeeds--> in use
//
// Deviation: a failure does not lower the host's weight for the next rounds.
#pragma once

#include <boost/container/flat_map.hpp>

#include "parts/calls/policies/outlier_detection.h"

namespace orrery {

extern const PolicyRows max_fails_rows;
std::string contradiction_of_max_fails(const ParameterValues& policies);

// Ejects hosts from the set and restores them. Nobody else may eject from that set.
class MaxFails {
 public:
  struct Settings {
    explicit Settings(const ParameterValues& policies);
    std::int64_t failures_max;
    Duration timeout;
  };
  explicit MaxFails(const Settings& settings) : settings_(settings) {}

  // Before a host is picked.
  std::vector<OutlierChange> restore_due(HostSet& hosts, Instant now);
  std::optional<OutlierChange> on_sent(HostSet& hosts, HostId host, Instant now);
  std::optional<OutlierChange> on_result(HostSet& hosts, HostId host, bool is_failure, Instant now);

 private:
  struct Failures {
    std::int64_t count = 0;
    Instant latest;
    Instant checked;  // the latest failure or trial request
  };
  bool is_due(const Failures& failures, Instant now) const;
  std::optional<OutlierChange> eject_if_failed(HostSet& hosts, HostId host, OutlierReason reason);

  Settings settings_;
  boost::container::flat_map<HostId, Failures> failures_;
};

}  // namespace orrery
