// Published: Dean and Barroso, "The Tail at Scale" (CACM 2013): a request that fans out to many servers waits for the
// slowest, and a hedge after 10 ms takes the tail away for a few percent of extra requests.
#include <algorithm>
#include <vector>

#include <catch2/catch.hpp>

#include "core/distribution.h"
#include "services/calls/policies/hedge.h"

using namespace orrery;
using namespace orrery::literals;

namespace {

// One in 500 answers comes from a server that has something else to do.
const Distribution kAnswer =
    Distribution::mixture({{0.998, Distribution::lognormal(0.004, 0.4)}, {0.002, Distribution::uniform(0.5, 2.0)}});

struct Tail {
  double p999;   // of the fan-outs, seconds
  double extra;  // hedges per first request
};

Tail tail(const HedgeSettings& settings) {
  constexpr int kFanOuts = 10'000, kServers = 100;
  RandomStream random(11, "model", "answers");
  HedgeAllowance allowance(settings);
  std::vector<double> slowest;
  double hedges = 0;
  for (int fan_out = 0; fan_out < kFanOuts; ++fan_out) {
    double last = 0;
    for (int server = 0; server < kServers; ++server) {
      allowance.on_attempt();
      HedgedAttempt attempt(settings);
      double answered = kAnswer.sample(random);
      const bool is_slow = settings.delay && answered > settings.delay->seconds();
      if (is_slow && attempt.try_hedge(allowance)) {
        ++hedges;
        answered = std::min(answered, settings.delay->seconds() + kAnswer.sample(random));
      }
      last = std::max(last, answered);
    }
    slowest.push_back(last);
  }
  const auto rank = slowest.begin() + kFanOuts * 999 / 1000;
  std::nth_element(slowest.begin(), rank, slowest.end());
  return {*rank, hedges / (kFanOuts * kServers)};
}

}  // namespace

TEST_CASE("published: a hedge after 10 ms makes the tail of a fan-out ten times shorter, for under 5 % more requests") {
  const Tail plain = tail(HedgeSettings());
  HedgeSettings hedged;
  hedged.delay = 10_ms;
  hedged.extra = 50'000'000;
  const Tail with = tail(hedged);
  CHECK(plain.extra == 0);
  CHECK(with.p999 * 10 < plain.p999);
  CHECK(with.extra > 0);
  CHECK(with.extra < 0.05);
}
