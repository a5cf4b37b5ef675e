// Counts the severe harms that the ledger does not: outages, and damage that only a metric shows. It reads only
// metrics, so it is cheap enough for every run, and the verdict does not depend on the findings.
#pragma once

#include <map>
#include <span>
#include <vector>

#include "run/result.h"

namespace orrery {

// A client is in an outage above this share of failed requests, and a group above this share of time without a leader.
inline constexpr double kOutageShare = 0.05;

// What a finding of this kind and evidence is called in `accept`; nothing if it cannot fail a run.
std::optional<SevereHarm> severe_harm_of(Harm kind, std::string_view evidence);

// Whether a bound on the metric can allow failed requests.
bool bounds_failed_requests(const Metric& metric);

class HarmWatch {
 public:
  // `bounds` are the queries of the expectations. The system must outlive this.
  HarmWatch(const SystemGraph& system, std::span<const MetricQuery> bounds, Instant first_fault);

  const std::vector<MetricQuery>& queries() const { return queries_; }

  // The answers to queries() begin at `first`.
  struct Answers {
    const Metrics& metrics;
    std::size_t first;
    std::span<const MetricBound> bounds;
  };
  // Only failed requests have their final status. `declined` counts the refusals of each client.
  std::vector<RunHarm> harms(const Answers& answers, const std::map<NodeId, std::int64_t>& declined,
                             Duration length) const;
  // The bounds that hold although their metric is above zero, and whose period has all of it.
  std::vector<const MetricQuery*> allowing_bounds(const Answers& answers) const;

 private:
  // The requests of a client that a bound covers. Its queries are the success rate and the number of operations.
  struct Covered {
    std::size_t bound = 0, query = 0;
  };
  struct Client {
    const GroupSpec* group = nullptr;
    std::size_t query = 0;  // as for Covered, of all its requests
    std::vector<Covered> covered = {};
  };

  std::size_t ask_for_requests(MetricQuery query);
  void watch_client(const GroupSpec& group, std::span<const MetricQuery> bounds);
  std::optional<RunHarm> outage_of(const Client& client, const Answers& answers, double declined) const;

  const SystemGraph& system_;
  std::vector<MetricQuery> queries_;
  std::size_t of_groups_ = 0;  // the first so many queries each count one harm of one group
  std::vector<Client> clients_;
  std::map<std::size_t, std::size_t> whole_runs_;  // by bound with a period: the query of the same without it
};

}  // namespace orrery
