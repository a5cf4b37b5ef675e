// Bounds on uncertain figures, and the requests that make them uncertain.
#include "run/bounds.h"

#include <cmath>

#include <catch2/catch.hpp>

#include "parts/metrics/open_requests.h"
#include "patterns/registry.h"
#include "run/hand_made_run.h"
#include "run/metrics.h"

using namespace orrery;
using namespace orrery::literals;

namespace {

// In a run of 10 s, 99 requests take 1 ms and one takes `slowest`. One more is open at the end.
std::optional<FigureRange> success_with_open_request(Duration age, Duration slowest) {
  test::HandMadeRun run(1);
  for (std::int64_t number = 1; number <= 100; ++number) {
    run.at(10_ms * number).add(RecordKind::invoked, 0, "get", number);
    run.at(10_ms * number + (number < 100 ? 1_ms : slowest)).add(RecordKind::ok, 0, "get", number);
  }
  run.at(10_s - age).add(RecordKind::invoked, 0, "get", 101);
  MetricQuery query{find_metric("success_rate"), "", {NodeId{0}}, {}};
  query.is_bounded = true;
  Metrics metrics(1, {query});
  run.play(metrics);
  return metrics.range(0);
}

}  // namespace

TEST_CASE("a bound is decided only if all values of the range agree") {
  CHECK(judge_bounds({2, 4}, exactly(2), exactly(4)) == Verdict::held);
  CHECK(judge_bounds({2, 4}, exactly(3), {}) == Verdict::undecided);
  CHECK(judge_bounds({2, 4}, {}, exactly(3)) == Verdict::undecided);
  CHECK(judge_bounds({2, 4}, exactly(5), {}) == Verdict::failed);
  CHECK(judge_bounds({2, 4}, {}, exactly(1)) == Verdict::failed);
  CHECK(judge_bounds(exactly(3), {}, FigureRange{2, 4}) == Verdict::undecided);
}

TEST_CASE("unknown samples open a percentile only if they can reach its rank") {
  Histogram samples;
  samples.add(7, GENERATE(99, 1980));
  const auto one_percent = static_cast<std::int64_t>(samples.count() / 99);
  CHECK(range_of_statistic(samples, "p99", one_percent).value_or(FigureRange()).high == 7);
  CHECK(std::isinf(range_of_statistic(samples, "p99", one_percent + 1).value_or(FigureRange()).high));
  CHECK(std::isinf(range_of_statistic(samples, "mean", 1).value_or(FigureRange()).high));
}

TEST_CASE("an open request counts only if it is older than the usual latency and its tail explain") {
  CHECK_FALSE(success_with_open_request(90_ms, 1_ms));
  CHECK(success_with_open_request(200_ms, 1_ms).value_or(FigureRange()).low == 100.0 / 101);
  CHECK_FALSE(success_with_open_request(200_ms, 150_ms));
  CHECK(success_with_open_request(2_s, 3_s));
}
