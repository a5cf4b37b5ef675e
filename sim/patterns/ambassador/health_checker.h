// Asks every endpoint now and then whether it is well, and tells the Endpoints what it comes to believe
// (parts/calls/policies/health_check.h says when it changes its mind). After Envoy's active health checks.
//
//   due --probe sent--> asked --report, or none in time--> waits for the interval --> due
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "base/core/context.h"
#include "base/core/flat_table.h"
#include "base/core/parameters.h"
#include "parts/calls/policies/health_check.h"
#include "parts/calls/tcp_connect.h"
#include "parts/kit/system_graph.h"
#include "parts/protocol/health_probe.h"
#include "patterns/ambassador/endpoints.h"

namespace orrery::ambassador {

// Empty if the called group can serve the checks of these proxies.
std::string misfit_of_checks(const GroupSpec& proxies);

class HealthChecker {
 public:
  // `values` has health_check_rows. Without the section `health_check` nobody is asked.
  explicit HealthChecker(const ParameterValues& values);

  // The endpoints are told apart by their positions.
  void start(Context& ctx, const Endpoints& endpoints);
  void on_report(Context& ctx, NodeId from, const HealthReport& report, Endpoints& endpoints);
  void on_reset(Context& ctx, NodeId peer, Endpoints& endpoints);
  // Drops the results so far, and the probe in flight.
  void forget(NodeId node);
  // False where the timer is none of its own.
  bool on_timer(Context& ctx, TimerId timer, Endpoints& endpoints);

 private:
  struct Checked {
    NodeId node;
    HealthCheck check;
    std::int64_t asked = 0;  // the probe that is not answered yet; 0: none
    TimerId timer;           // when it is asked next, or given up
    bool is_accepted = false;  // the result of a TCP check, which arrives with the timer
    std::optional<TcpConnect> connecting = {};  // while the host's machine has not replied
  };
  void ask(Context& ctx, std::size_t position, const Endpoints& endpoints);
  void send_syn(Context& ctx, std::size_t position);
  void send_probe(Context& ctx, std::size_t position);
  void on_result(Context& ctx, std::size_t position, bool is_well, bool is_response, Endpoints& endpoints);
  void set_timer(Context& ctx, std::size_t position, Name what, Duration after);

  std::optional<HealthCheckSettings> settings_;
  Name operation_;  // as in HealthProbe
  std::vector<Checked> checked_;
  FlatTable<std::size_t> timers_;  // the position that each is for
  std::int64_t last_number_ = 0;
};

}  // namespace orrery::ambassador
