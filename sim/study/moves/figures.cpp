#include "study/moves/figures.h"

#include <algorithm>

#include "base/core/check.h"
#include "patterns/registry.h"

namespace orrery::moves {

namespace {

// The longest latency of an uplink in each zone of each group.
using ZoneLatencies = std::map<std::string, Duration>;
std::map<std::string, ZoneLatencies> uplinks_of(const Scenario& scenario) {
  std::map<std::string_view, const HostSpec*> hosts;
  for (const HostSpec& host : scenario.platform.hosts) hosts.emplace(host.name, &host);
  std::map<std::string, ZoneLatencies> uplinks;
  for (const Scenario::Placement& placement : scenario.placements)
    if (const auto host = hosts.find(placement.host); host != hosts.end()) {
      Duration& latency = uplinks[placement.group][host->second->zone];
      latency = std::max(latency, host->second->latency);
    }
  return uplinks;
}

// Without a direct link, all links together are an upper bound.
Duration latency_between(const PlatformSpec& platform, const std::string& from, const std::string& to) {
  Duration all;
  if (from == to) return all;
  for (const ZoneLinkSpec& link : platform.links) {
    if (std::minmax(link.from, link.to) == std::minmax(from, to)) return link.latency;
    all += link.latency;
  }
  return all;
}

// Servers measure their latency without the network. This is the round trip from each group's farthest caller.
std::map<std::string, Duration> round_trips(const Scenario& scenario) {
  Duration delay;
  for (const StandingCondition& standing : scenario.conditions)
    if (const auto& added = standing.condition.delay)
      delay = std::max(delay, Duration::from_seconds(added->quantile(0.99)));
  auto uplinks = uplinks_of(scenario);
  std::map<std::string, Duration> trips;
  for (const Group& caller : scenario.groups)
    for (const Call& call : caller.values.calls())
      for (const auto& [from, up] : uplinks[caller.name])
        for (const auto& [to, down] : uplinks[call.target])
          trips[call.target] =
              std::max(trips[call.target], 2 * (up + latency_between(scenario.platform, from, to) + down + delay));
  return trips;
}

void take_figure(const MetricFinding& metric, double figure, Duration trip, GroupFigures& figures) {
  if (metric.statistic.empty()) {
    (metric.name == "utilization" ? figures.utilisation : figures.rate) = figure;
    return;
  }
  Duration& time = metric.statistic == "mean"  ? figures.mean
                   : metric.statistic == "p90" ? figures.p90
                   : metric.statistic == "p99" ? figures.p99
                                               : figures.longest;
  time = Duration::from_seconds(figure * 1e-9) + trip;
}

}  // namespace

std::vector<Expectation> figure_probes(const Scenario& scenario) {
  constexpr std::pair<std::string_view, std::string_view> kProbes[] = {
      {"throughput", ""},        {"arrival_rate", ""},      {"utilization", ""},      {"server_latency", "mean"},
      {"server_latency", "p90"}, {"server_latency", "p99"}, {"server_latency", "max"}};
  std::vector<Expectation> probes;
  for (const Group& group : scenario.groups)
    for (const auto& [metric, statistic] : kProbes) {
      if (!family_of(*find_metric(metric)).concerns(*group.kind)) continue;
      Expectation& probe = probes.emplace_back();
      probe.kind = ExpectationKind::metric;
      probe.subject = metric;
      probe.statistic = statistic;
      probe.of.emplace().group = group.name;
    }
  return probes;
}

Figures figures_of(const Scenario& scenario, const RunResult& result) {
  const std::size_t count = figure_probes(scenario).size();
  ORRERY_CHECK(result.told.size() >= count, "a run that has measured the probes");
  auto trips = round_trips(scenario);
  Figures figures;
  for (const MetricFinding& metric : std::span(result.told).last(count))
    if (metric.figure) take_figure(metric, *metric.figure, trips[metric.of], figures[metric.of]);
  return figures;
}

}  // namespace orrery::moves
