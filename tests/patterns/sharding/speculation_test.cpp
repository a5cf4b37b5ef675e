// The threshold of Cassandra's speculative reads.
#include "parts/sharding/cassandra/speculation.h"

#include <catch2/catch.hpp>

#include "base/core/check.h"

namespace orrery::test {

using namespace literals;

TEST_CASE("a percentile's threshold begins at half the read timeout, and changes once per read timeout") {
  const Instant start = Instant::start();
  const auto parsed = cassandra::Speculation::read("99p");
  ORRERY_CHECK(parsed.has_value(), "a valid percentile");
  auto speculation = *parsed;
  speculation.start(start, 5_s, true);
  for (int read = 0; read < 1000; ++read) speculation.on_read(start + 1_s, 1_ms);
  CHECK(speculation.delay(start + 4999_ms) == 2500_ms);
  // 1109 and 11864 are bucket limits of Cassandra's histograms.
  CHECK(speculation.delay(start + 5_s) == Duration::microseconds(1109));
  for (int read = 0; read < 1000; ++read) speculation.on_read(start + 6_s, 10_ms);
  CHECK(speculation.delay(start + 9999_ms) == Duration::microseconds(1109));
  CHECK(speculation.delay(start + 10_s) == Duration::microseconds(11864));
}

TEST_CASE("the weight of a read's latency halves every minute") {
  cassandra::DecayingHistogram latencies;
  for (int read = 0; read < 200; ++read) latencies.add(10_ms);
  for (int step = 0; step < 120; ++step) latencies.decay(500_ms);
  for (int read = 0; read < 99; ++read) latencies.add(1_ms);
  CHECK(latencies.quantile({1, 2}).value_or(Duration()) > 10_ms);
  latencies.add(1_ms);
  CHECK(latencies.quantile({1, 2}).value_or(Duration::max()) < 2_ms);
  latencies.decay(600_s);
  CHECK_FALSE(latencies.quantile({1, 2}).has_value());
}

}  // namespace orrery::test
