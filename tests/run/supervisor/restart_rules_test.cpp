#include <string>
#include <vector>

#include <catch2/catch.hpp>

#include "run/supervisor/probe_verdict.h"
#include "run/supervisor/restart_backoff.h"

namespace orrery::supervisor {
namespace {

using Seconds = std::vector<std::int64_t>;

// The delay after each process, if the processes run for these times.
Seconds restart_delays(const Seconds& lifetimes, Duration (RestartBackoff::*end)(Instant)) {
  RestartBackoff backoff(Duration::seconds(10), Duration::seconds(300));
  Instant now;
  Seconds delays;
  for (const std::int64_t lifetime : lifetimes) {
    now += Duration::seconds(lifetime);
    delays.push_back((backoff.*end)(now) / Duration::seconds(1));
    now += Duration::seconds(delays.back());
  }
  return delays;
}

// The verdict after each step: + is a success, - a failure, and | a new process.
std::string probe_verdicts(deployment::ProbeType type, std::int64_t successes, std::string_view steps) {
  ProbeVerdict verdict({.type = type, .failure_threshold = 3, .success_threshold = successes});
  std::string text;
  for (const char step : steps) {
    if (step == '|')
      verdict.reset();
    else
      verdict.add(step == '+');
    text += "?PF"[static_cast<int>(verdict.value())];
  }
  return text;
}

TEST_CASE("the first restart is immediate, and later delays double up to the cap") {
  CHECK(restart_delays(Seconds(8, 1), &RestartBackoff::after_exit) == Seconds{0, 10, 20, 40, 80, 160, 300, 300});
}

TEST_CASE("a process that runs for more than ten minutes resets the back-off") {
  CHECK(restart_delays({1, 1, 600, 601, 1}, &RestartBackoff::after_exit) == Seconds{0, 10, 20, 0, 10});
}

TEST_CASE("a restart after a failed probe waits only if the previous exit is within the back-off") {
  CHECK(restart_delays(Seconds(8, 60), &RestartBackoff::after_failed_probe) == Seconds{0, 0, 0, 0, 0, 80, 160, 300});
}

TEST_CASE("a probe's verdict changes after enough consecutive results") {
  using deployment::ProbeType;
  CHECK(probe_verdicts(ProbeType::liveness, 1, "|--+---|--") == "PPPPPPFPPP");
  CHECK(probe_verdicts(ProbeType::readiness, 2, "|+-++---+") == "FFFFPPPFF");
  CHECK(probe_verdicts(ProbeType::startup, 1, "|---|--+") == "???F???P");
}

}  // namespace
}  // namespace orrery::supervisor
