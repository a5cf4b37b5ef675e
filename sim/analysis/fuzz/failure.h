// What can go wrong in a run, in the terms by which the fuzzer groups runs and the shrinker compares them.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include <tl/expected.hpp>

#include "run/launch.h"
#include "scenario/scenario.h"

namespace orrery::fuzz {

using Outcome = tl::expected<RunResult, RunError>;
// Applied to every loaded scenario before it runs. Tests plant bugs with it.
using Prepare = std::function<void(Scenario&)>;

struct Failure {
  enum class Kind : std::uint8_t {
    invariant,
    recovery,     // the system does not resume its work after the faults have ended
    expectation,  // of the scenario file
    program,      // a user's program made an error
    crash,        // a bug in Orrery
  };
  Kind kind = Kind::invariant;
  std::string name = {};     // of the invariant; the claim of the expectation; otherwise kind_text(kind)
  std::string text = {};     // what happened
  Instant time = {};         // of a recovery or an expectation, the end of the run; of a crash, 0
  std::string node = {};     // empty: no node in particular; of a recovery, the group
  RecordId record = {};      // that violated the invariant; 0: none
  bool is_expected = false;  // the scenario has `is: violated` for this invariant
};
// Whether it happens at one moment of the run.
inline bool is_dated(const Failure& failure) {
  return failure.kind == Failure::Kind::invariant || failure.kind == Failure::Kind::program;
}
std::string_view kind_text(Failure::Kind kind);
// "the invariant election-safety is violated", "the system does not recover".
std::string headline(const Failure& failure);

// Violated invariants by time, then failed expectations, then the violations that the scenario expects. Of the
// errors, only a crash is a failure.
std::vector<Failure> failures_of(const Outcome& outcome);

}  // namespace orrery::fuzz
