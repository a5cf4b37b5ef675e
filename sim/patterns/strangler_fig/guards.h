// When a migration may go on, and when it must go back: what a step has shown of a route is judged again and again.
//
//   enough seen?  no  -> undecided: no traffic is neither good nor bad
//        | yes
//   errors, latency, differences beyond the noise, each within its limit?  no -> bad
//        | yes
//   good
//
// After Flagger's analysis of a canary (metrics, threshold, iterations), but for the third verdict: there a check
// without traffic fails (fluxcd/flagger #1035).
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "base/core/time.h"
#include "parts/kit/histogram.h"
#include "parts/kit/metric_guards.h"
#include "patterns/strangler_fig/comparator.h"
#include "patterns/strangler_fig/route.h"

namespace orrery::strangler {

struct Coverage {
  std::int64_t served = 0;    // reads that the old system answered
  std::int64_t compared = 0;  // of them those that the new one got a copy of, and answered
};

// What facades saw of a route.
struct RouteFigures {
  std::int64_t answered = 0, failed = 0;  // by the new system, of what users asked it
  Histogram latency;                      // of these answers, in nanoseconds
  Differences raw, noise;
  std::map<int, Coverage> by_size;  // by the power of two that a request's size in bytes is below

  RouteFigures& operator+=(const RouteFigures& other);
};

enum class Verdict : std::uint8_t { undecided, good, bad };
enum class Reason : std::uint8_t {
  none,
  errors,
  latency,
  differences,
  coverage,
  by_hand,
  no_traffic,
  together,
  metric
};

struct Guards {
  std::int64_t requests = 50;                    // of users of the new system, for a verdict on a canary
  std::int64_t comparisons = 500;                // for a verdict on a shadow
  double coverage = 0;                           // of the requests of each size, how many must have been compared
  double errors = 0.01;                          // of the new system's answers
  std::optional<Duration> latency;               // p99 of the new system
  Verdict without_traffic = Verdict::undecided;  // where nobody has asked the new system
  DifferenceLimits differences;
  Verdict on_breach = Verdict::bad;  // where a metric is outside its bound
};

struct Judgement {
  Verdict verdict = Verdict::undecided;
  Reason reason = Reason::none;
  friend bool operator==(const Judgement&, const Judgement&) = default;
};

Judgement judge(Stage stage, const RouteFigures& seen, const Guards& guards);

// Adds the metric guards to a judgement. The worse verdict prevails.
Judgement with_metrics(Judgement judged, const std::vector<MetricGuards::State>& metrics, const Guards& guards);

enum class Advice : std::uint8_t { wait, go_on, go_back };

// One step of one route: how many verdicts it takes.
class StepWatch {
 public:
  // Both > 0: good verdicts to go on, bad ones to go back.
  StepWatch(std::int64_t good_needed = 3, std::int64_t bad_allowed = 1)
      : good_needed_(good_needed), bad_allowed_(bad_allowed) {}

  Advice on_verdict(Verdict verdict) {
    if (verdict == Verdict::good && ++good_ >= good_needed_) return Advice::go_on;
    if (verdict == Verdict::bad && ++bad_ >= bad_allowed_) return Advice::go_back;
    return Advice::wait;
  }

 private:
  std::int64_t good_needed_, bad_allowed_;
  std::int64_t good_ = 0, bad_ = 0;
};

// The first step of the plan that is further than this one; nothing at its end.
std::optional<Step> next_step(const std::vector<Step>& plan, const Step& now);

}  // namespace orrery::strangler
