// Runs a scenario text and observes it through its Records alone, independently of the metrics.
#pragma once

#include <cstdint>
#include <string>

#include "run/result.h"

namespace orrery::test {

struct Observation {
  std::int64_t requests = 0;   // from the group `from` to the group `to`
  std::int64_t messages = 0;   // of any type, from `to` to `from`
  std::int64_t given_up = 0;   // calls of `from` that failed for good
  std::int64_t succeeded = 0;  // client operations
  std::int64_t failed = 0;
  std::int64_t processed = 0;   // events that `from` has projected, relayed or handled
  std::int64_t unhealthy = 0;   // failed health checks
  std::uint64_t behaviour = 0;  // a digest of what the nodes did and when, without the Records of faults
};

struct ObservedRun {
  std::string refusal;  // the errors of validation; the run has not taken place then
  std::string warnings;
  RunResult result;
  Observation seen;
};

// Fails the test if a valid scenario does not run to its end.
ObservedRun observe(const std::string& text, const std::string& from = {}, const std::string& to = {});

std::string verdict_details(const RunResult& result);

}  // namespace orrery::test
