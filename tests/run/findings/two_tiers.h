// A small system, and values made by hand, for the tests of the stages of sim/run/findings.
#pragma once

#include <algorithm>
#include <optional>
#include <vector>

#include <catch2/catch.hpp>

#include "parts/calls/call_events.h"
#include "patterns/registry.h"
#include "run/findings/incident.h"
#include "scenario/loader.h"

namespace orrery::findings {

using namespace literals;

inline constexpr NodeId kUser{0}, kApi{1}, kDb{2}, kIdle{3};

inline Instant ms(std::int64_t count) { return Instant::at(Duration::milliseconds(count)); }

// Request n is sent at n ms, and times out on db.
std::vector<Case> cases_where(std::int64_t requests, const auto& is_harmed) {
  std::vector<Case> cases;
  for (std::int64_t n = 0; n < requests; ++n)
    if (is_harmed(n))
      cases.push_back(
          {.first = n, .begin = ms(n), .end = ms(n), .evidence = {clue_named(kCallTimedOut), kApi, kDb, ms(n), ms(n)}});
  return cases;
}

struct TwoTiers {
  static Scenario load() {
    ScenarioText text;
    text.text = R"({ orrery: 1, title: Two tiers, run_for: 10s, system: {
      user: { kind: client, calls: { api: { timeout: 1s } } }, api: { kind: service, calls: { db: { timeout: 1s } } },
      db: { kind: service }, idle: { kind: service } } })";
    return load_scenario_text(text, {}).value();
  }
  const Strike* strike(const char* verb, NodeId node, int begin, int end, std::optional<double> factor = {}) {
    faults.begin({verb, find_fault_verb(verb), ms(begin), ms(end), {{node}, {}, {}}, {system.group_of(node)}, factor});
    return &faults.strikes().back();
  }
  const Strike* stop(const char* verb, NodeId node, int begin, int end) {
    const Strike* added = strike(verb, node, begin, end);
    faults.stop(node, ms(begin), added->verb->name == Name("pause"));
    faults.resume(node, ms(end));
    return added;
  }
  // Whether a fault is named for a metric of api. `value_at` takes the time in milliseconds.
  bool blames_fault(const char* metric, const auto& value_at) const {
    Series series{find_metric(metric), system.find("api"), 0, true, {}, 5000};
    for (int time = 100; time <= 10'000; time += 100) {
      series.samples.push_back({ms(time), value_at(time), 100_ms});
      series.figure = std::max(series.figure, value_at(time));
    }
    std::vector<Incident> incidents;
    add_metric_incidents(series, run, incidents);
    REQUIRE(!incidents.empty());
    return std::ranges::any_of(incidents, [](const Incident& one) { return !one.strikes.empty(); });
  }

  Scenario scenario = load();
  const SystemGraph& system = system_of(scenario.groups[0].values);
  FaultLog faults;
  ClueLog clues{system};
  BacklogLog backlogs{system, Polls(10_s)};
  NameTable names;
  InstanceLog instances{system};
  AvailabilityLog availability{system};
  RunFacts run{system, faults, clues, backlogs, instances, availability, names, ms(10'000), 1_s};
};

}  // namespace orrery::findings
