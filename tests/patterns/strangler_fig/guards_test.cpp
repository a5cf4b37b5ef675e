#include "patterns/strangler_fig/guards.h"

#include <catch2/catch.hpp>

using namespace orrery;
using namespace orrery::strangler;

namespace {

Differences differences(std::int64_t differed, std::int64_t compared) { return {compared, differed}; }

RouteFigures answered(std::int64_t well, std::int64_t failed = 0, Duration each = Duration::milliseconds(1)) {
  RouteFigures seen;
  seen.answered = well;
  seen.failed = failed;
  seen.latency.add(each.nanoseconds(), static_cast<std::uint64_t>(well + failed));
  return seen;
}

}  // namespace

TEST_CASE("answers differ only where they do so more often than the old system's own") {
  const DifferenceLimits diffy;
  CHECK(compare(differences(0, 10'000), differences(0, 10'000), diffy) == Likeness::alike);
  CHECK(compare(differences(200, 10'000), differences(200, 10'000), diffy) == Likeness::alike);
  CHECK(compare(differences(100, 10'000), differences(200, 10'000), diffy) == Likeness::alike);
  CHECK(compare(differences(100, 10'000), differences(0, 10'000), diffy) == Likeness::different);
  CHECK(compare(differences(400, 10'000), differences(200, 10'000), diffy) == Likeness::different);
  // Within Diffy's relative threshold, however sure it is: (230 - 200) / (230 + 200) is 7%.
  CHECK(compare(differences(230'000, 10'000'000), differences(200'000, 10'000'000), diffy) == Likeness::alike);
}

TEST_CASE("a few comparisons say nothing where there is noise") {
  const DifferenceLimits diffy;
  CHECK(compare(differences(0, 100), differences(0, 100), diffy) == Likeness::unclear);
  CHECK(compare(differences(0, 1000), differences(0, 1000), diffy) == Likeness::alike);
  CHECK(compare(differences(20, 1000), differences(20, 1000), diffy) == Likeness::unclear);
  CHECK(compare(differences(30, 1000), differences(20, 1000), diffy) == Likeness::unclear);
  CHECK(compare(differences(350, 10'000), differences(200, 10'000), diffy) == Likeness::different);
}

TEST_CASE("without enough traffic a step is neither good nor bad") {
  const Guards guards;
  CHECK(judge(Stage::canary, answered(0), guards) == Judgement{});
  CHECK(judge(Stage::canary, answered(0, 2), guards) == Judgement{});
  CHECK(judge(Stage::shadow, {}, guards) == Judgement{});
  CHECK(judge(Stage::canary, answered(50), guards) == Judgement{strangler::Verdict::good});
  Guards strict;
  strict.without_traffic = strangler::Verdict::bad;
  CHECK(judge(Stage::canary, answered(0), strict) == Judgement{strangler::Verdict::bad, strangler::Reason::no_traffic});
  CHECK(judge(Stage::canary, answered(1), strict) == Judgement{});
}

TEST_CASE("errors, latency and differences beyond their limits are bad, each with its reason") {
  Guards guards;
  guards.latency = Duration::milliseconds(20);
  CHECK(judge(Stage::canary, answered(99, 1), guards) == Judgement{strangler::Verdict::good});
  CHECK(judge(Stage::canary, answered(98, 2), guards) == Judgement{strangler::Verdict::bad, strangler::Reason::errors});
  CHECK(judge(Stage::primary, answered(100, 0, Duration::milliseconds(21)), guards) ==
        Judgement{strangler::Verdict::bad, strangler::Reason::latency});
  RouteFigures seen;
  seen.raw = differences(20, 1000);
  seen.noise = differences(0, 1000);
  CHECK(judge(Stage::shadow, seen, guards) == Judgement{strangler::Verdict::bad, strangler::Reason::differences});
}

TEST_CASE("a shadow is not good while requests of one size are never compared") {
  Guards guards;
  guards.coverage = 0.1;
  RouteFigures seen;
  seen.raw = seen.noise = differences(0, 5000);
  seen.by_size[8] = {5000, 5000};
  seen.by_size[21] = {49, 0};  // too few to tell
  CHECK(judge(Stage::shadow, seen, guards) == Judgement{strangler::Verdict::good});
  seen.by_size[21] = {200, 0};
  CHECK(judge(Stage::shadow, seen, guards) == Judgement{strangler::Verdict::undecided, strangler::Reason::coverage});
  seen.by_size[21] = {200, 20};
  CHECK(judge(Stage::shadow, seen, guards) == Judgement{strangler::Verdict::good});
}

TEST_CASE("a step takes as many verdicts as it is told") {
  StepWatch watch(2, 2);
  CHECK(watch.on_verdict(strangler::Verdict::good) == Advice::wait);
  CHECK(watch.on_verdict(strangler::Verdict::undecided) == Advice::wait);
  CHECK(watch.on_verdict(strangler::Verdict::bad) == Advice::wait);
  CHECK(watch.on_verdict(strangler::Verdict::good) == Advice::go_on);
  CHECK(StepWatch(3, 1).on_verdict(strangler::Verdict::bad) == Advice::go_back);
}

TEST_CASE("a plan names steps that only go forward") {
  const auto plan = read_plan("shadow, 0.5%, 25%, primary, retired");
  REQUIRE(plan);
  CHECK(*plan == std::vector<Step>{Step::at(Stage::shadow), Step::at(Stage::canary, 50), Step::at(Stage::canary, 2500),
                                   Step::at(Stage::primary), Step::at(Stage::retired)});
  CHECK(to_text((*plan)[1]) == "0.50%");
  CHECK(next_step(*plan, {}) == Step::at(Stage::shadow));
  CHECK(next_step(*plan, Step::at(Stage::canary, 1000)) == Step::at(Stage::canary, 2500));
  CHECK_FALSE(next_step(*plan, Step::at(Stage::retired)));
  for (const Step& step : *plan) CHECK(Step::from_number(step.number()) == step);
  CHECK(read_plan("25%, 10%").error() == "'10%' cannot follow '25%': each step must advance the rollout");
  CHECK(read_plan("shadow, canary").error() ==
        "expected legacy, shadow, a percentage of users from 0.01% to 99.99%, primary or retired, found 'canary'");
  CHECK_FALSE(read_plan("100%"));
  CHECK_FALSE(read_plan(""));
}

TEST_CASE("an older state of a route never takes the place of a newer") {
  RouteMap map(1);
  CHECK(map.adopt(0, {Step::at(Stage::canary, 100), {}, 2}));
  CHECK_FALSE(map.adopt(0, {Step::at(Stage::shadow), {}, 1}));
  CHECK_FALSE(map.adopt(0, {Step::at(Stage::shadow), {}, 2}));
  CHECK(map[0].step == Step::at(Stage::canary, 100));
}
