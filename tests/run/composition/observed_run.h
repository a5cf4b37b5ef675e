// Runs a scenario text and observes it through its Records alone, independently of the metrics.
#pragma once

#include <cstdint>
#include <string>

#include <tl/expected.hpp>

#include "run/result.h"
#include "scenario/loader.h"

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
  std::string diagnostics;  // both, as diagnostic_lines
  RunResult result;
  Observation seen;
};

tl::expected<Scenario, Diagnostics> load_contract(const std::string& text);

// Fails the test if a valid scenario does not run to its end.
ObservedRun observe(const std::string& text, const std::string& from = {}, const std::string& to = {});

// Whether the nodes of the group answer when the ledger asks them at the end of a run.
bool answers_audit(const std::string& text, const std::string& group);

std::string verdict_details(const RunResult& result);

// "refused: TEXT (NOTE)" or "warning: TEXT" for each. Positions are left out, because they depend on the examples.
std::string diagnostic_lines(const Diagnostics& diagnostics);
// The refusal, or the verdict and the state of each invariant with its reason.
std::string outcome_text(const ObservedRun& run);
std::string golden_path(const std::string& name);

}  // namespace orrery::test
