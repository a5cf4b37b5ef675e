#include "run/summary_queries.h"

#include <algorithm>
#include <utility>

#include "parts/kit/measure_traffic.h"
#include "patterns/registry.h"
#include "scenario/expectations/warm_up.h"

namespace orrery {

namespace {

// The metrics of a supervised application cover the groups that share its process.
bool is_set_in_process(const Group& group, std::string_view path) {
  if (!path.starts_with("deployment.") || !group.beside.empty() || !group.values.has("deployment"))
    return group.values.has(path);
  return process_has(spec_of(group.values), path);
}

// "p50 p99" -> a query each; "figure": one without a statistic.
void ask(std::vector<MetricQuery>& queries, const Metric& metric, std::string_view statistics,
         const std::vector<NodeId>& nodes, const Window& window) {
  while (!statistics.empty()) {
    const std::size_t end = std::min(statistics.find(' '), statistics.size());
    const std::string_view one = statistics.substr(0, end);
    queries.push_back({&metric, one == "figure" ? "" : std::string(one), nodes, window});
    statistics.remove_prefix(std::min(end + 1, statistics.size()));
  }
}

}  // namespace

std::vector<MetricQuery> told_queries(const Group& group, const std::vector<NodeId>& nodes, const Window& window,
                                      std::string_view Metric::*told) {
  std::vector<MetricQuery> queries;
  const auto calls = group.values.calls();
  for (const MetricFamily* family : metric_families()) {
    if (family == &traffic_metrics || !family->concerns(*group.kind) || (family->is_of_callers && calls.empty()))
      continue;
    for (const Metric& metric : family->metrics) {
      const bool has_policy =
          metric.policy.empty() || is_set_in_process(group, metric.policy) ||
          std::any_of(calls.begin(), calls.end(), [&](const Call& call) { return call.policies.has(metric.policy); });
      if (has_policy) ask(queries, metric, metric.*told, nodes, window);
    }
  }
  for (MetricQuery& query : queries) query.system = group.values.system();
  return queries;
}

std::vector<NodeId> nodes_of(const Scenario& scenario, const Group& group) {
  std::vector<NodeId> nodes;
  for (std::uint32_t i = 0; i < scenario.placements.size(); ++i)
    if (scenario.placements[i].group == group.name) nodes.push_back(NodeId{i});
  return nodes;
}

std::vector<SummaryQuery> summary_queries(const Scenario& scenario) {
  std::vector<SummaryQuery> queries;
  for (const Group& group : scenario.groups)
    for (MetricQuery& query : told_queries(group, nodes_of(scenario, group), {}, &Metric::summary))
      queries.push_back({group.name, std::move(query)});
  std::vector<NodeId> all(scenario.placements.size());
  for (std::uint32_t i = 0; i < all.size(); ++i) all[i] = NodeId{i};
  std::vector<MetricQuery> traffic;
  for (const Metric& metric : traffic_metrics.metrics) ask(traffic, metric, metric.summary, all, {});
  for (MetricQuery& query : traffic) queries.push_back({"", std::move(query)});
  for (auto& [of, query] : queries) query.window.begin = Instant::at(warm_up_of(*query.metric, scenario.warm_up));
  return queries;
}

std::vector<MetricFinding> summary_findings(const std::vector<SummaryQuery>& queries, const Metrics& metrics,
                                            std::size_t first_query) {
  std::vector<MetricFinding> findings;
  for (std::size_t i = 0; i < queries.size(); ++i)
    findings.push_back({std::string(queries[i].query.metric->name), queries[i].query.statistic, queries[i].of,
                        metrics.figure(first_query + i), metrics.left_out(first_query + i), {},
                        metrics.range(first_query + i)});
  return findings;
}

}  // namespace orrery
