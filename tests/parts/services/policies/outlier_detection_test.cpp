#include "parts/calls/policies/outlier_detection.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <catch2/catch.hpp>

#include "base/core/random.h"
#include "parts/services/policies/hosts.h"
#include "parts/services/policies/values.h"
#include "support/instant.h"

using namespace orrery;
using namespace orrery::literals;
using orrery::test::at;
using orrery::test::hosts;
using orrery::test::values;

namespace {

constexpr HostId kFirst{0}, kSecond{1};

// Failures in a row of one host; what the last of them did.
std::optional<OutlierChange> fail(OutlierDetector& detector, HostSet& set, HostId host, int times, Instant now) {
  std::optional<OutlierChange> last;
  for (int i = 0; i < times; ++i) last = detector.on_result(set, host, true, now);
  return last;
}

// An interval's worth of requests, of which every host in turn fails this share. Failures are spread out, so that no
// five come in a row unless most fail.
void serve(OutlierDetector& detector, HostSet& set, const std::vector<int>& failures_of_hundred, int hundreds,
           Instant now) {
  for (std::size_t i = 0; i < failures_of_hundred.size(); ++i)
    for (int request = 0; request < 100 * hundreds; ++request) {
      const int failed = failures_of_hundred[i];
      const bool fails = (request + 1) * failed / 100 > request * failed / 100;
      detector.on_result(set, HostId{static_cast<std::uint32_t>(i)}, fails, now);
    }
}

OutlierSettings rates_only() {
  OutlierSettings settings;
  settings.consecutive = 0;
  settings.ejected_max = 1.0;
  return settings;
}

// Random results, intervals and checks over 15 hosts. Empty, or what went wrong: more than `limit` ejected, a change
// that was not told, or a schedule that never came to the limit.
std::string breach_of_limit(const OutlierSettings& settings, std::int64_t limit, std::uint64_t seed) {
  constexpr std::uint32_t kHosts = 15, kBad = 6;
  RandomStream random(seed, "detector", "schedule");
  OutlierDetector detector(settings);
  HostSet set = hosts(kHosts);
  std::vector<bool> told(kHosts);
  std::int64_t most = 0;
  Instant now;
  for (int step = 1; step <= 20'000; ++step) {
    now += 5_ms;
    const HostId host{static_cast<std::uint32_t>(random.below(kHosts))};
    const bool is_failure = random.chance(index(host) < kBad ? 0.6 : 0.05);
    std::vector<OutlierChange> changes;
    if (const auto change = detector.on_result(set, host, is_failure, now)) changes.push_back(*change);
    if (random.chance(0.001))
      if (const auto change = detector.on_health_check_passed(set, host)) changes.push_back(*change);
    if (step % 2000 == 0)
      for (const OutlierChange& change : detector.on_interval(set, now)) changes.push_back(change);
    for (const OutlierChange& change : changes) told[index(change.host)] = change.is_ejected;
    for (const HostId member : set.members())
      if (set.is_ejected(member) != told[index(member)])
        return "a change that was not told, at step " + std::to_string(step);
    most = std::max(most, set.ejected_count());
    if (most > limit) return "a host ejected beyond the limit, at step " + std::to_string(step);
  }
  return most < limit ? "the limit was never reached" : "";
}

}  // namespace

TEST_CASE("five failures in a row eject a host at once, four and a success do not") {
  OutlierDetector detector{OutlierSettings()};
  HostSet set = hosts(10);
  CHECK(fail(detector, set, kFirst, 4, at(1_s)) == std::nullopt);
  CHECK(detector.on_result(set, kFirst, false, at(1_s)) == std::nullopt);
  CHECK(fail(detector, set, kFirst, 4, at(1_s)) == std::nullopt);
  CHECK(fail(detector, set, kFirst, 1, at(1_s)) == OutlierChange{kFirst, true, OutlierReason::consecutive});
  CHECK(set.health(kFirst) == HostHealth::ejected);
}

TEST_CASE("no host is ejected beyond the limit, and fewer than ten hosts lose none at 10 %") {
  HostSet ten = hosts(10);
  OutlierDetector detector{OutlierSettings()};
  CHECK(fail(detector, ten, kFirst, 5, at(1_s)));
  CHECK(fail(detector, ten, kSecond, 500, at(1_s)) == std::nullopt);
  HostSet nine = hosts(9);
  OutlierDetector strict{OutlierSettings()};
  CHECK(fail(strict, nine, kFirst, 5, at(1_s)) == std::nullopt);
  OutlierSettings one;
  one.always_one = true;
  OutlierDetector lenient(one);
  CHECK(fail(lenient, nine, kFirst, 5, at(1_s)));
  CHECK(fail(lenient, nine, kSecond, 5, at(1_s)) == std::nullopt);
}

TEST_CASE("an ejection lasts the base time, times the ejections in a row, and ends at an interval") {
  OutlierDetector detector{OutlierSettings()};
  HostSet set = hosts(10);
  fail(detector, set, kFirst, 5, at(5_s));
  CHECK(detector.on_interval(set, at(30_s)).empty());
  CHECK(detector.on_interval(set, at(35_s)) == std::vector<OutlierChange>{{kFirst, false, OutlierReason::time_served}});
  CHECK(set.health(kFirst) == HostHealth::healthy);
  fail(detector, set, kFirst, 5, at(36_s));
  CHECK(detector.times_in_a_row(kFirst) == 2);
  CHECK(detector.on_interval(set, at(90_s)).empty());
  CHECK(detector.on_interval(set, at(96_s)).size() == 1);
}

TEST_CASE("the times in a row go down by one in each interval that a host stays healthy") {
  OutlierDetector detector{OutlierSettings()};
  HostSet set = hosts(10);
  Instant now;
  for (int round = 0; round < 3; ++round) {
    fail(detector, set, kFirst, 5, now);
    now += 1000_s;
    CHECK(detector.on_interval(set, now).size() == 1);
  }
  // The interval that takes a host back is not one that it was healthy in.
  CHECK(detector.times_in_a_row(kFirst) == 3);
  for (const std::int64_t left : {2, 1, 0, 0}) {
    now += 10_s;
    detector.on_interval(set, now);
    CHECK(detector.times_in_a_row(kFirst) == left);
  }
}

TEST_CASE("no ejection lasts longer than the cap, and the times count to one more than lengthen it, as in Envoy") {
  OutlierSettings settings;
  settings.ejection_max = 100_s;
  OutlierDetector detector(settings);
  HostSet set = hosts(10);
  Instant now;
  for (int round = 0; round < 10; ++round) {
    fail(detector, set, kFirst, 5, now);
    now += 100_s;
    CHECK(detector.on_interval(set, now).size() == 1);
  }
  CHECK(detector.times_in_a_row(kFirst) == 5);
}

TEST_CASE("a passed health check ends an ejection, but does not interrupt consecutive failures") {
  OutlierDetector detector{OutlierSettings()};
  HostSet set = hosts(10);
  CHECK(detector.on_health_check_passed(set, kFirst) == std::nullopt);
  fail(detector, set, kFirst, 5, at(1_s));
  CHECK(detector.on_health_check_passed(set, kFirst) == OutlierChange{kFirst, false, OutlierReason::health_check});
  CHECK(set.health(kFirst) == HostHealth::healthy);
  fail(detector, set, kFirst, 4, at(2_s));
  detector.on_health_check_passed(set, kFirst);
  CHECK(fail(detector, set, kFirst, 1, at(3_s)));
}

TEST_CASE("a success rate below 1.9 deviations under the mean ejects, at the interval and not before") {
  OutlierDetector detector(rates_only());
  HostSet set = hosts(5);
  // Success rates 99, 99, 99, 99, 50: mean 89.2, deviation 19.6, threshold 51.96.
  serve(detector, set, {1, 1, 1, 1, 50}, 1, at(1_s));
  CHECK(set.ejected_count() == 0);
  CHECK(detector.on_interval(set, at(10_s)) ==
        std::vector<OutlierChange>{{HostId{4}, true, OutlierReason::success_rate}});
}

TEST_CASE("a host that the next verdict ejects again stays out twice as long") {
  OutlierDetector detector(rates_only());
  HostSet set = hosts(5);
  for (const Duration start : {0_s, 40_s}) {
    serve(detector, set, {1, 1, 1, 1, 50}, 1, at(start));
    CHECK(detector.on_interval(set, at(start + 10_s)).size() == 1);
    detector.on_interval(set, at(start + 40_s));
  }
  CHECK(set.is_ejected(HostId{4}));
  CHECK(detector.on_interval(set, at(110_s)).size() == 1);
}

TEST_CASE("an ejection by success rate leaves enough hosts for the failure percentage") {
  OutlierSettings settings = rates_only();
  settings.by_failure_percentage = true;
  OutlierDetector detector(settings);
  HostSet set = hosts(5);
  serve(detector, set, {86, 86, 86, 86, 100}, 1, at(1_s));
  CHECK(detector.on_interval(set, at(10_s)).size() == 5);
}

TEST_CASE("rounding ejects no host that never fails") {
  OutlierSettings settings = rates_only();
  settings.deviation_factor = 0.5;
  for (std::size_t count = 5; count <= 15; ++count) {
    OutlierDetector detector(settings);
    HostSet set(0.5, "host", count, {});
    serve(detector, set, std::vector<int>(count), 1, at(1_s));
    CHECK(detector.on_interval(set, at(10_s)).empty());
  }
}

TEST_CASE("success rates that lie close together eject nobody") {
  OutlierDetector detector(rates_only());
  HostSet set = hosts(5);
  // Success rates 50, 50, 99, 99, 99: mean 79.4, deviation 24.0, threshold 33.8.
  serve(detector, set, {50, 50, 1, 1, 1}, 1, at(1_s));
  CHECK(detector.on_interval(set, at(10_s)).empty());
  serve(detector, set, {20, 20, 20, 20, 20}, 1, at(11_s));
  CHECK(detector.on_interval(set, at(20_s)).empty());
}

TEST_CASE("success rates are not judged with fewer than five hosts or a hundred requests each") {
  OutlierDetector four(rates_only());
  HostSet set_of_four = hosts(4);
  serve(four, set_of_four, {0, 0, 0, 100}, 1, at(1_s));
  CHECK(four.on_interval(set_of_four, at(10_s)).empty());

  OutlierDetector few(rates_only());
  HostSet set = hosts(5);
  serve(few, set, {0, 0, 0, 0, 100}, 1, at(1_s));
  few.on_interval(set, at(10_s));
  CHECK(set.ejected_count() == 1);
  OutlierSettings more = rates_only();
  more.success_rate_requests = 101;
  OutlierDetector demanding(more);
  HostSet other = hosts(5);
  serve(demanding, other, {0, 0, 0, 0, 100}, 1, at(1_s));
  CHECK(demanding.on_interval(other, at(10_s)).empty());
}

TEST_CASE("an interval's requests count in that interval alone") {
  OutlierDetector detector(rates_only());
  HostSet set = hosts(5);
  serve(detector, set, {1, 1, 1, 1, 1}, 1, at(1_s));
  detector.on_interval(set, at(10_s));
  for (int request = 0; request < 99; ++request) detector.on_result(set, HostId{4}, true, at(11_s));
  CHECK(detector.on_interval(set, at(20_s)).empty());
}

TEST_CASE("a failure percentage ejects at 85 % where it is asked for") {
  OutlierSettings settings = rates_only();
  settings.by_success_rate = false;
  settings.by_failure_percentage = true;
  OutlierDetector detector(settings);
  HostSet set = hosts(5);
  serve(detector, set, {84, 85, 0, 0, 0}, 1, at(1_s));
  CHECK(detector.on_interval(set, at(10_s)) ==
        std::vector<OutlierChange>{{kSecond, true, OutlierReason::failure_percentage}});
}

TEST_CASE("ejected hosts reach the limit and never pass it, and every change is told", "[slow]") {
  for (std::uint64_t seed = 1; seed <= 10; ++seed)
    for (const auto& [share, limit] : {std::pair<double, std::int64_t>{0.10, 1}, {0.34, 5}}) {
      INFO("seed " << seed << ", limit " << limit);
      OutlierSettings settings;
      settings.ejected_max = share;
      CHECK(breach_of_limit(settings, limit, seed).empty());
    }
}

TEST_CASE("mutant: a detector that looks at the share before an ejection, not after it, is caught") {
  // One of 15 is 6.7 %, still below 10 %: to look before is to let a second go, as 13.4 % would.
  OutlierSettings settings;
  settings.ejected_max = 0.134;
  CHECK(breach_of_limit(settings, 1, 1).find("beyond the limit") != std::string::npos);
}

TEST_CASE("a host that is removed leaves its place among the ejected to another") {
  OutlierDetector detector{OutlierSettings()};
  HostSet set = hosts(11);
  fail(detector, set, kFirst, 5, at(1_s));
  CHECK(fail(detector, set, kSecond, 5, at(1_s)) == std::nullopt);
  set.remove(kFirst);
  CHECK(detector.on_result(set, kFirst, true, at(2_s)) == std::nullopt);
  CHECK(fail(detector, set, kSecond, 5, at(2_s)));
}

TEST_CASE("the defaults of the rows are those of the value, which are Envoy's") {
  const OutlierSettings given(values(outlier_detection_rows, {{"outlier_detection.consecutive", "5"}}));
  const OutlierSettings own;
  CHECK(given.interval == own.interval);
  CHECK(given.ejection_base == own.ejection_base);
  CHECK(given.ejection_max == own.ejection_max);
  CHECK(given.ejected_max == own.ejected_max);
  CHECK(given.always_one == own.always_one);
  CHECK(given.by_success_rate == own.by_success_rate);
  CHECK(given.deviation_factor == own.deviation_factor);
  CHECK(given.success_rate_hosts == own.success_rate_hosts);
  CHECK(given.success_rate_requests == own.success_rate_requests);
  CHECK(given.by_failure_percentage == own.by_failure_percentage);
  CHECK(given.failure_percentage == own.failure_percentage);
  CHECK(given.failure_percentage_hosts == own.failure_percentage_hosts);
  CHECK(given.failure_percentage_requests == own.failure_percentage_requests);
}

TEST_CASE("a detection that can eject nobody is refused") {
  const auto contradiction = [](std::initializer_list<std::pair<std::string_view, std::string_view>> texts) {
    return contradiction_of_outlier_detection(values(outlier_detection_rows, texts));
  };
  CHECK(contradiction({}).empty());
  CHECK(contradiction({{"outlier_detection.consecutive", "5"}}).empty());
  CHECK(contradiction({{"outlier_detection.max_ejected", "0%"}}) ==
        "outlier_detection.max_ejected (0%) allows no ejections: raise it or remove outlier_detection");
  CHECK(contradiction({{"outlier_detection.consecutive", "0"}, {"outlier_detection.success_rate", "false"}}) ==
        "outlier_detection has no active rule: set consecutive above 0, or enable success_rate or failure_percentage");
}

TEST_CASE("local failures that are split off form a series only without a connection between them") {
  OutlierSettings settings = rates_only();
  settings.splits_local = true;
  OutlierDetector detector(settings);
  HostSet set = hosts(5);
  for (int i = 0; i < 100; ++i) {
    for (const HostId host : set.members()) detector.on_connected(set, host);
    CHECK_FALSE(detector.on_result(set, kFirst, true, at(1_s), FailureOrigin::local));
  }
  CHECK(detector.on_interval(set, at(10_s)) == std::vector<OutlierChange>{{kFirst, true, OutlierReason::success_rate}});
  for (int i = 1; i <= 5; ++i)
    CHECK(detector.on_result(set, kSecond, true, at(11_s), FailureOrigin::local).has_value() == (i == 5));
}
