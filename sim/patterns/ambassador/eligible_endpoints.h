// Calls go where they may: to an endpoint that its ambassador believes to be down, or that it has ejected, only in
// panic (Envoy, panic threshold; outlier detection), to one that is no member never.
#pragma once

#include <set>
#include <vector>

#include "parts/calls/ambassador_events.h"
#include "parts/calls/call_events.h"
#include "parts/kit/checked_nodes.h"
#include "parts/kit/checker.h"
#include "parts/metrics/request_ages.h"

namespace orrery {

// Follows what each proxy says of its endpoints and holds every attempt and hedge against it, but for those at requests
// from before a change of its policies, which go by what was known under those. Put to the test by those that are sent
// while some endpoint is down, ejected or no member.
class EligibleEndpoints final : public Checker {
 public:
  // `retries_stay`: retry.previous_hosts is `same`, so a retry ignores health checks.
  // Each of the `processes` ejects endpoints by itself, so an endpoint is out of use only when all have done so.
  explicit EligibleEndpoints(std::vector<NodeId> proxies, bool retries_stay = false, std::size_t processes = 1);

  std::string name() const override { return "eligible-endpoints"; }
  std::string claim() const override;
  bool reads_traffic() const override { return false; }
  void on_start(const RunInfo& info) override { proxies_.on_start(info); }
  void on_batch(const RecordBatch& batch) override;

 private:
  struct Proxy {
    std::set<NodeId> down, removed, unlisted;
    std::multiset<NodeId> ejected;  // once for each process
    int processes_in_panic = 0;
    bool is_reconfigured = false;
  };
  void read(const Record& record, std::size_t position);
  void send(const Record& record, std::size_t position);

  CheckedNodes proxies_;
  RequestAges ages_;
  std::vector<Proxy> state_;
  bool retries_stay_;
  std::size_t processes_;
};

}  // namespace orrery
