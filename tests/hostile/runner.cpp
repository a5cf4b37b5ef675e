// Validates and runs the scenarios of the sweep (sweep/), which would spend most of its time starting `orrery`.
//
// Reads one request a line, {"text": SCENARIO, "seed": N}, and without a seed only validates. Each response is a line:
// {"refused": [[LINE, TEXT]...]}, {"error": TEXT}, or the run as `orrery run --json` has it, with invariants and data
// only. A run also has "rates": of each client or consumer group that works in the last third, its successes per
// second.
#include <sys/resource.h>

#include <cstdint>
#include <exception>
#include <iostream>
#include <string>
#include <utility>

#include <nlohmann/json.hpp>

#include "engine/world.h"
#include "run/launch.h"
#include "run/run.h"
#include "scenario/loader.h"
#include "study/fuzz/child.h"
#include "study/fuzz/recovery.h"

namespace {

using namespace orrery;
using Json = nlohmann::ordered_json;

// A run takes milliseconds. One that reaches a limit is a finding.
constexpr rlimit kCpuSeconds{20, 21};
[[maybe_unused]] constexpr rlimit kMemoryBytes{rlim_t{1} << 30, rlim_t{1} << 30};

tl::expected<RunResult, std::string> run_invariants(const Scenario& scenario, std::uint64_t seed,
                                                    const fuzz::Journal& journal) {
  ::setrlimit(RLIMIT_CPU, &kCpuSeconds);
#ifndef ORRERY_SANITIZED
  ::setrlimit(RLIMIT_DATA, &kMemoryBytes);
#endif
  RunRequest request;
  request.seed = seed;
  fuzz::Activity activity(scenario);
  activity.begin(Instant::at(scenario.run_for - scenario.run_for / 3));
  request.before_run = [&](World& world, FaultInjector&) {
    world.set_tap([&](const Record& record) { activity.on_record(record); });
  };
  return run_scenario(scenario, request).map([&](RunResult&& whole) {
    Json rates = Json::object();
    for (const fuzz::Pulse& pulse : activity.pulses(Instant::at(scenario.run_for)))
      rates[scenario.groups[pulse.group].name] = pulse.rate;
    journal.write(rates.dump());
    RunResult result;
    result.fingerprint = std::move(whole.fingerprint);
    result.invariants = std::move(whole.invariants);
    result.data = std::move(whole.data);
    return result;
  });
}

Json respond(const Json& request) {
  ScenarioText text;
  text.text = request.at("text");
  text.shown_name = text.name = "sweep";
  const auto scenario = load_scenario_text(text);
  Json response = Json::object();
  if (!scenario) {
    for (const Diagnostic& error : scenario.error()) response["refused"].push_back({error.line, error.text});
  } else if (request.contains("seed")) {
    const fuzz::Journal journal;
    const auto result = launch([&] { return run_invariants(*scenario, request.at("seed"), journal); });
    response = result ? to_json(*result) : Json{{"error", result.error().text}};
    if (result) response["rates"] = Json::parse(journal.lines().front());
  }
  return response;
}

}  // namespace

int main() try {
  for (std::string line; std::getline(std::cin, line);)
    std::cout << respond(Json::parse(line)).dump(-1, ' ', false, Json::error_handler_t::replace) << '\n' << std::flush;
  return 0;
} catch (const std::exception& error) {
  std::cerr << error.what() << '\n';
  return 3;
}
