#include "bench/warm_run.h"

#include <sys/resource.h>

#include <algorithm>
#include <functional>
#include <string>

#include <fmt/format.h>

#include "base/core/check.h"
#include "base/core/value_text.h"
#include "bench/side_by_side.h"
#include "run/launch.h"
#include "run/run.h"
#include "scenario/loader.h"
#include "support/locations.h"

namespace orrery::bench {

namespace {

Scenario load(const std::string& name, const LoadOptions& options = {}) {
  auto scenario = load_scenario(std::string(ORRERY_SOURCE_DIR) + "/tests/bench/" + name, options);
  ORRERY_CHECK(scenario.has_value(), "a scenario of the benchmarks to be valid");
  return std::move(*scenario);
}

RunResult result_of(const Scenario& scenario) {
  const auto result = launch([&] { return run_scenario(scenario, {}); });
  ORRERY_CHECK(result.has_value(), "a benchmark's run to end well");
  return *result;
}

double figure_of(const RunResult& result, std::string_view name) {
  for (const MetricFinding& metric : result.metrics)
    if (metric.name == name) return metric.figure.value_or(0);
  check_failed("a result that has the metric", __FILE__, __LINE__);
}

struct Cost {
  double seconds = 0;
  double messages = 0;
};

Cost cost_of(const Scenario& scenario) {
  Cost cost;
  cost.seconds = seconds_of([&] {
    const RunResult result = result_of(scenario);
    ORRERY_CHECK(verdict_of(result) == Verdict::held, "a benchmark's run to hold");
    cost.messages = figure_of(result, "messages_delivered");
  });
  return cost;
}

double seconds_per_message(const Scenario& scenario) {
  const Cost cost = cost_of(scenario);
  return cost.seconds / cost.messages;
}

Scenario many_groups(std::size_t groups, Duration run_for) {
  std::string text = "orrery: 1\ntitle: Many groups\npatterns: [leader-election]\nstory: One platform for all.\n";
  text += fmt::format("run_for: {}\nnetwork: {{ preset: lan }}\nsystem:\n", duration_text(run_for));
  for (std::size_t group = 0; group < groups; ++group)
    text += fmt::format(
        "  server{0}: {{ kind: raft, count: 5 }}\n"
        "  client{0}: {{ kind: kv-client, arrivals: constant rate=100/s, calls: {{ server{0}: {{ timeout: 1s }} }} "
        "}}\n",
        group);
  auto scenario = load_scenario_text({text, "many-groups.yaml", "many-groups", "", "."});
  ORRERY_CHECK(scenario.has_value(), "a scenario of the benchmarks to be valid");
  return std::move(*scenario);
}

// As many subscribers of one topic, each with a session of its own, and as many deliveries a second whatever they are.
Scenario fan_out(std::size_t subscribers, Duration run_for, bool is_mqtt) {
  constexpr std::size_t kDeliveries = 50'000;
  const std::string publisher =
      is_mqtt ? "mqtt-client, connects_to: broker, topic: news" : "publisher, publishes_to: broker";
  const std::string reader = is_mqtt ? "mqtt-client, connects_to: broker, filter: news"
                                     : "subscriber, subscribes_to: broker, subscription: own, service_time: 10us";
  auto scenario = load_scenario_text(
      {fmt::format(
           "orrery: 1\ntitle: One topic\npatterns: [publish-subscribe]\nstory: One topic for all.\nrun_for: {}\n"
           "network: {{ preset: lan }}\nsystem:\n"
           "  news: {{ kind: {}, arrivals: constant rate={}/s }}\n  broker: {{ kind: {} }}\n"
           "  reader: {{ kind: {}, count: {} }}\n",
           duration_text(run_for), publisher, kDeliveries / subscribers, is_mqtt ? "mqtt-broker" : "topic", reader,
           subscribers),
       "fan-out.yaml", "fan-out", "", "."});
  ORRERY_CHECK(scenario.has_value(), "a scenario of the benchmarks to be valid");
  return std::move(*scenario);
}

Scenario thousand_shards(std::size_t added) {
  constexpr std::size_t kShards = 1000;
  std::string text = fmt::format(
      "orrery: 1\ntitle: A million keys on a thousand shards\npatterns: [sharding]\nstory: Some shards are added.\n"
      "run_for: 60s\nnetwork: {{ preset: lan }}\nsystem:\n"
      "  user: {{ kind: client, arrivals: poisson rate=100/s, keys: uniform items=1000000, "
      "mix: {{ get: 70%, put: 30% }}, calls: {{ router: {{ timeout: 2s }} }} }}\n"
      "  router: {{ kind: shard-router, directory: directory, "
      "calls: {{ shard: {{ deadline: 2s, timeout: 1s, retry: {{ max_attempts: 5 }} }} }} }}\n"
      "  shard: {{ kind: shard, count: {}, directory: directory, service_time: 200us }}\n"
      "  directory: {{ kind: shard-directory, shards: shard, members: {}, placement: slots, pieces: 16384, "
      "items: 1000000, value_size: 1KiB }}\n",
      kShards, kShards - added);
  if (added > 0) text += "faults:\n";
  for (std::size_t shard = kShards - added + 1; shard <= kShards; ++shard)
    text += fmt::format("  - {{ at: 2s, add-shard: shard-{} }}\n", shard);
  auto scenario = load_scenario_text({text, "thousand-shards.yaml", "thousand-shards", "", "."});
  ORRERY_CHECK(scenario.has_value(), "a scenario of the benchmarks to be valid");
  return std::move(*scenario);
}

// In the second half of the run: setting it up costs the same in both runs that are compared.
double seconds_per_message_later(const std::function<Scenario(Duration)>& scenario, Duration run_for) {
  const Cost brief = cost_of(scenario(run_for / 2));
  const Cost whole = cost_of(scenario(run_for));
  return (whole.seconds - brief.seconds) / (whole.messages - brief.messages);
}

}  // namespace

double events_of_warm_run(const std::string& scenario) {
  return static_cast<double>(result_of(load(scenario)).records);
}

double warm_run(const std::string& name, double events) {
  const Scenario scenario = load(name);
  return seconds_of([&] { result_of(scenario); }) / events;
}

double ledger_share(const std::string& name) {
  const Scenario scenario = load(name);
  const auto fastest = [&](bool measures, bool keeps_ledger) {
    constexpr int kRuns = 9;
    RunRequest request;
    request.measures = measures;
    request.keeps_ledger = keeps_ledger;
    const auto run = [&] {
      ORRERY_CHECK(launch([&] { return run_scenario(scenario, request); }).has_value(),
                   "a benchmark's run to end well");
    };
    double least = seconds_of(run);
    for (int n = 1; n < kRuns; ++n) least = std::min(least, seconds_of(run));
    return least;
  };
  return (fastest(false, true) - fastest(false, false)) / fastest(true, true);
}

namespace {

double peak_memory_of(const Scenario& scenario) {
  const auto result = run_scenario(scenario, {});
  ORRERY_CHECK(result.has_value(), "a benchmark's run to end well");
  rusage usage{};
  ORRERY_CHECK(getrusage(RUSAGE_SELF, &usage) == 0, "Linux to say how much memory the process had");
  constexpr double kUnit = 1024;
  return static_cast<double>(usage.ru_maxrss) * kUnit;
}

}  // namespace

double peak_memory_of_run(const std::string& name, Duration run_for) {
  LoadOptions options;
  options.overrides = {{"run_for", duration_text(run_for)}};
  return peak_memory_of(load(name, options));
}

Resharding reshard(std::size_t added) {
  const Scenario scenario = thousand_shards(added);
  Resharding measured;
  measured.seconds = seconds_of([&] { measured.moves = figure_of(result_of(scenario), "ranges_moved"); });
  measured.bytes = in_child([&] { return peak_memory_of(scenario); });
  return measured;
}

double warm_run_per_message(const std::string& name) { return seconds_per_message(load(name)); }

double many_groups_per_message(std::size_t groups, Duration run_for) {
  return seconds_per_message_later([=](Duration length) { return many_groups(groups, length); }, run_for);
}

double fan_out_per_message(std::size_t subscribers, Duration run_for, bool is_mqtt) {
  return seconds_per_message_later([=](Duration length) { return fan_out(subscribers, length, is_mqtt); }, run_for);
}

double candidates_per_record(std::size_t candidates, const std::string& recipe) {
  const std::size_t seconds = 120'000 / candidates;
  const std::string text = fmt::format(
      "orrery: 1\ntitle: Candidates\nrun_for: {}s\nsystem:\n"
      "  coordinator: {{ kind: {}, count: 3, heartbeat: 500ms, election_timeout: 1s..2s }}\n"
      "  worker: {{ kind: scheduled-job, count: {}, every: 10s,\n"
      "            election: {{ coordinator: coordinator, recipe: {}, lease_duration: 6s }} }}\n"
      "faults: [{{ every: 20s, crash: leader of worker, for: 10s }}]\nexpect: [{{ invariants: all }}]\n",
      seconds, recipe == "zookeeper" ? "zookeeper" : "etcd", candidates, recipe);
  const auto scenario = load_scenario_text({text, "candidates.yaml", "candidates", "", "."});
  ORRERY_CHECK(scenario.has_value(), "a scenario of the benchmarks to be valid");
  RunResult result;
  const double took = seconds_of([&] { result = result_of(*scenario); });
  ORRERY_CHECK(verdict_of(result) == Verdict::held, "a benchmark's run to hold");
  return took / static_cast<double>(result.records);
}

}  // namespace orrery::bench
