// How a check or a whole run came out.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "parts/kit/metric.h"
#include "parts/metrics/figure_range.h"

namespace orrery {

enum class Verdict : std::uint8_t {
  held,
  failed,
  undecided,
  unchecked,  // there was nothing to check
};

// Whether the exit code is 0.
constexpr bool passes(Verdict verdict) { return verdict == Verdict::held || verdict == Verdict::unchecked; }

// Of two checks together: failed, or else undecided, or else held, or else unchecked.
constexpr Verdict combined(Verdict a, Verdict b) {
  constexpr int kPrecedence[] = {1, 3, 2, 0};
  return kPrecedence[static_cast<int>(a)] >= kPrecedence[static_cast<int>(b)] ? a : b;
}

constexpr std::string_view verdict_text(Verdict verdict) {
  switch (verdict) {
    case Verdict::held: return "held";
    case Verdict::failed: return "failed";
    case Verdict::undecided: return "undecided";
    case Verdict::unchecked: return "unchecked";
  }
  return "?";
}

// What an expectation measured, and its bounds, in the base unit of `unit`.
struct JudgedValue {
  // The two figures whose ratio a comparison of variants judges.
  struct Operands {
    MetricUnit unit = MetricUnit::count;
    std::optional<double> value, than;
  };

  MetricUnit unit = MetricUnit::count;
  std::optional<double> value = {};  // infinite for "never"; nothing if nothing was measured
  std::optional<double> at_least = {}, at_most = {};
  std::optional<FigureRange> range = {};  // only if unanswered or failed requests change the verdict
  double left_out = 0;                    // as Metrics::left_out
  std::optional<Operands> operands = {};
};

struct Finding {
  Verdict verdict = Verdict::undecided;
  std::string figure;  // what was found, in words: "231 ms (at most 700 ms)"
  std::optional<JudgedValue> numbers = {};  // older run files lack them
};

}  // namespace orrery
