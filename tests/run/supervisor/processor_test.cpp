#include "engine/processor.h"

#include <vector>

#include <catch2/catch.hpp>

namespace orrery::test::processor {

using namespace literals;

namespace {

using Times = std::vector<Duration>;

Processor busy_with(const ResourceSpec& spec, const Times& jobs) {
  Processor processor;
  processor.configure(spec);
  for (const Duration time : jobs) processor.add(0, time);
  return processor;
}

Times finish_times(Processor processor) {
  Times times;
  while (processor.job_count() > 0) {
    const Instant now = processor.next_change();
    processor.advance(now);
    while (processor.take_finished()) times.push_back(now.since_start());
  }
  return times;
}

}  // namespace

TEST_CASE("jobs share the cores equally, and each uses at most one") {
  const Times jobs{10_ms, 20_ms, 40_ms};
  CHECK(finish_times(busy_with({}, jobs)) == jobs);
  CHECK(finish_times(busy_with({.cores = 8}, jobs)) == jobs);
  CHECK(finish_times(busy_with({.cores = 2}, jobs)) == Times{15_ms, 25_ms, 45_ms});
  CHECK(finish_times(busy_with({.cores = 1}, jobs)) == Times{30_ms, 50_ms, 70_ms});
}

TEST_CASE("a quota stops all jobs until the next period") {
  CHECK(finish_times(busy_with({.cpu_limit = 0.4}, {200_ms})) == Times{440_ms});
  CHECK(finish_times(busy_with({.cpu_limit = 0.4}, Times(4, 20_ms))) == Times(4, 110_ms));
  CHECK(finish_times(busy_with({.cpu_period = 10_ms, .cpu_limit = 0.4}, {10_ms})) == Times{22_ms});
}

TEST_CASE("a quota is at least a millisecond") {
  CHECK(finish_times(busy_with({.cpu_limit = 0.001}, {2_ms})) == Times{101_ms});
}

TEST_CASE("a limit that equals the cores never throttles") {
  Processor processor = busy_with({.cores = 2, .cpu_limit = 2}, Times(3, 1_s));
  processor.advance(processor.next_change());
  CHECK_FALSE(processor.is_throttled());
  CHECK(finish_times(processor).size() == 3);
}

TEST_CASE("an idle processor saves no quota") {
  Processor processor = busy_with({.cpu_limit = 0.1}, {});
  processor.advance(Instant::at(1050_ms));
  processor.add(0, 15_ms);
  CHECK(finish_times(processor) == Times{1105_ms});
}

TEST_CASE("a removed job frees its core, and a pause stops all jobs") {
  Processor processor = busy_with({.cores = 1}, {20_ms});
  const Processor::Ticket other = processor.add(1, 1_s);
  processor.advance(Instant::at(10_ms));
  processor.remove(other);
  processor.set_paused(true);
  CHECK(processor.next_change() == Instant::max());
  processor.advance(Instant::at(1_s));
  processor.set_paused(false);
  CHECK(processor.totals().cpu_time == 10e6);
  CHECK(finish_times(processor) == Times{1015_ms});
}

}  // namespace orrery::test::processor
