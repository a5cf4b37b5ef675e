#include "study/explain/race.h"

#include <catch2/catch.hpp>

namespace orrery::explain {
namespace {

using namespace literals;

// So many requests fail in each second of the period.
RunFinding failures_during(std::int64_t from, std::int64_t until, std::int64_t each) {
  RunFinding finding{.kind = Harm::failed_requests, .source = RunFinding::Source::requests};
  for (std::int64_t second = from; second < until; ++second) finding.profile[second] = each;
  finding.amount = static_cast<double>((until - from) * each);
  return finding;
}

TEST_CASE("without a remedy, a change loses only when it can no longer remove a fifth of any finding") {
  const std::vector all{failures_during(10, 20, 100), failures_during(30, 31, 50)};
  CHECK(Race(all, all, 40_s, Instant::at(12_s)).limit(std::nullopt) == FailureLimit{{0_s, 1040}});
}

TEST_CASE("a change that has gained nothing loses against a remedy, once the system has had its time") {
  const std::vector all{failures_during(10, 40, 100)};
  const Race race(all, all, 40_s, Instant::at(15_s));
  const FailureLimit limit = race.limit(200);
  CHECK(limit.at(0_s) == 2400);
  CHECK(!limit.contains(14_s));
  CHECK(limit.at(15_s) == 800);   // the remedy's failures and a fifth of the harm
  CHECK(limit.at(29_s) == 1600);  // four fifths of the harm so far
  CHECK(limit.at(40_s) == 2400);
  CHECK(race.share_at(12500_ms, 500) == 2);
}

TEST_CASE("failures that no change is meant for do not count against it") {
  const std::vector all{failures_during(10, 20, 10), failures_during(0, 40, 100)};
  const FailureLimit limit = Race(all, std::span(all).first(1), 40_s, Instant::at(0_s)).limit(4000);
  CHECK(limit.at(20_s) == 4020);
  CHECK(limit.at(40_s) == 4080);
}

}  // namespace
}  // namespace orrery::explain
