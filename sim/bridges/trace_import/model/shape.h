// Finds the order of a handler's calls. Like the inductive miner of process mining, it divides the calls into
// alternatives, a sequence, parallel parts or repetitions, and then divides each part again.
#pragma once

#include <cstdint>
#include <vector>

#include "base/core/random.h"
#include "bridges/trace_import/model/cases.h"
#include "bridges/trace_import/model/times.h"

namespace orrery::trace_import::model {

struct Shape {
  enum class Kind : std::uint8_t { call, sequence, parallel, one_of, repeat };
  Kind kind = Kind::sequence;
  std::vector<Shape> parts = {};          // a repetition has one
  std::vector<const Use*> uses = {};      // of a call
  std::vector<std::int64_t> counts = {};  // of a repetition, as recorded
  std::int64_t at_once = 1;               // the most parts or repetitions that run concurrently
  double chance = 1;
  // For each of its cases, how long the shape takes with that case's calls.
  Times durations = {};
};

// A callee that is called at several places needs several steps. After `splits` such divisions, the remaining calls are
// merged into one step for each callee, which keeps their numbers but not their order.
Shape find_shape(Cases cases, int splits);

// How long the shape takes if each choice and each call's duration is drawn independently, as in a run.
std::int64_t draw_duration(const Shape& shape, RandomStream& random);

}  // namespace orrery::trace_import::model
