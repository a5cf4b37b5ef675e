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
    damage,       // that the scenario does not accept, and that violates no invariant
    outage,       // likewise; never under drawn faults
  };
  Kind kind = Kind::invariant;
  std::string name = {};  // of the invariant or the harm; the claim of the expectation; otherwise kind_text(kind)
  std::string text = {};  // what happened
  Instant time = {};      // the end of the run, unless is_dated(); of a crash, 0
  std::string node = {};  // empty: no node in particular; of a recovery, the group
  RecordId record = {};   // that violated the invariant or did the damage; 0: none
};
// Whether it happens at one known moment of the run.
inline bool is_dated(const Failure& failure) {
  return failure.kind == Failure::Kind::invariant || failure.kind == Failure::Kind::program ||
         failure.record != RecordId{};
}
// Whether the scenario's `accept` can allow it.
inline bool is_harm(const Failure& failure) {
  return failure.kind == Failure::Kind::invariant || failure.kind >= Failure::Kind::damage;
}
std::string_view kind_text(Failure::Kind kind);
// "the invariant election-safety is violated", "the system does not recover".
std::string headline(const Failure& failure);

// Why verdict_of() fails the run: violations and damage by time, then expectations, then outages. Of the errors, only a
// crash is a failure.
std::vector<Failure> failures_of(const Outcome& outcome);

}  // namespace orrery::fuzz
