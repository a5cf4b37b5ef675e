// From recorded calls to a scenario. Services are named by letters, and times are in milliseconds.
#include <fmt/format.h>

#include <algorithm>
#include <catch2/catch.hpp>
#include <cmath>
#include <functional>

#include "base/core/random.h"
#include "base/core/value_text.h"
#include "bridges/trace_import/model/draft.h"
#include "bridges/trace_import/model/load.h"
#include "bridges/trace_import/model/times.h"
#include "bridges/trace_import/model/values.h"
#include "scenario/loader.h"
#include "support/suite.h"

namespace orrery::trace_import::model_test {
namespace {

using Calls = std::vector<RecordedCall>;
constexpr TextId kRun = 27;

Interval during(double start, double end) { return {std::llround(start * 1e6), std::llround(end * 1e6)}; }

RecordedCall call(char service, double start, double end, Calls children = {}) {
  RecordedCall made;
  made.service = service - 'a' + 1;
  made.operation = kRun;
  made.at_caller = made.at_callee = during(start, end);
  made.has_caller_span = made.has_callee_span = true;
  made.children = std::move(children);
  return made;
}

RecordedCall failed(RecordedCall made) {
  made.status = Status::error;
  return made;
}

RecordedCall message(RecordedCall made) {
  made.kind = PeerKind::topic;
  return made;
}

// A request to `s` that works for 1 ms, and then calls each service for 10 ms.
RecordedCall in_turn(std::string_view services) {
  Calls calls;
  for (const char service : services) calls.push_back(call(service, 1 + 10.0 * calls.size(), 11 + 10.0 * calls.size()));
  return call('s', 0, 1 + 10.0 * calls.size(), calls);
}

void shift(RecordedCall& moved, std::int64_t by) {
  for (Interval* time : {&moved.at_caller, &moved.at_callee}) *time = {time->start + by, time->end + by};
  for (RecordedCall& child : moved.children) shift(child, by);
}

Recording recording_of(int traces, const std::function<RecordedCall(int)>& root, std::int64_t interval = 1000) {
  Recording recording;
  recording.texts = {""};
  for (char name = 'a'; name <= 'z'; ++name) recording.texts.emplace_back(1, name);
  recording.texts.emplace_back("run");
  RecordedPeriod& period = recording.periods.emplace_back();
  for (int i = 0; i < traces; ++i) {
    period.traces.push_back({root(i)});
    shift(period.traces.back().root, i * interval * 1'000'000);
  }
  period.time = {period.traces.front().root.at_caller.start, period.traces.back().root.at_caller.start};
  return recording;
}

// Every draft must load without a warning.
Draft draft_of(const Recording& recording) {
  Draft draft = make_draft(recording, {});
  const std::string text = draft_yaml(draft);
  INFO(text.substr(0, 6000));
  const auto scenario = load_scenario_text(scenario_text_as(text, "draft.yaml"));
  REQUIRE((scenario ? scenario->warnings : scenario.error()).str() == "");
  return draft;
}

DraftGroup group(const Draft& draft, const std::string& name) {
  const auto found = std::ranges::find(draft.groups, name, &DraftGroup::name);
  REQUIRE(found != draft.groups.end());
  return *found;
}

DraftHandler handler(const Draft& draft, const std::string& name) { return group(draft, name).handlers.at(0); }

// WEIGHT:STEP*TIMES/AT_ONCE?CHANCE, with & if it is not awaited, and ! if its failure is ignored.
std::string outline(const std::vector<DraftStep>& steps) {
  constexpr const char* kKinds[] = {"", "work", "error", "", "parallel", "one_of"};
  std::string text;
  for (const DraftStep& step : steps) {
    if (!text.empty()) text += ' ';
    if (step.weight > 0) text += fmt::format("{}:", step.weight);
    text += step.group + kKinds[static_cast<int>(step.kind)];
    if (!step.steps.empty()) text += fmt::format("({})", outline(step.steps));
    if (step.times_max > 1) text += fmt::format("*{}", step.times_min);
    if (step.times_max > step.times_min) text += fmt::format("..{}", step.times_max);
    if (step.at_once > 0) text += fmt::format("/{}", step.at_once);
    if (step.chance < 1) text += "?" + model::percent_yaml(step.chance);
    text += !step.is_awaited ? "&" : step.ignores_failure ? "!" : "";
  }
  return text;
}

std::string steps_for(const std::vector<std::string>& orders) {
  return outline(
      handler(draft_of(recording_of(120, [&](int i) { return in_turn(orders[i % orders.size()]); })), "s").steps);
}

Draft draft_for(const Calls& roots) {
  return draft_of(recording_of(120, [&](int i) { return roots[i % roots.size()]; }));
}

RecordedCall random_call(RandomStream& random, int names, double start, int depth, bool is_delivery) {
  RecordedCall made = call('a', start, start + random.below(3) * random.uniform() * 40);
  made.service = 1 + random.below(names);
  made.operation = 1 + random.below(names);
  if (!is_delivery && random.chance(0.15)) made.kind = PeerKind::topic;
  if (random.chance(0.1)) made.status = Status::error;
  made.instance = random.below(3);
  for (std::uint64_t i = depth == 0 ? 0 : random.below(5); i > 0; --i) {
    start += random.below(3) * random.uniform() * 10;
    made.children.push_back(random_call(random, names, start, depth - 1, made.kind == PeerKind::topic));
  }
  return made;
}

}  // namespace

TEST_CASE("calls in turn become a sequence with chances, alternatives and repetitions") {
  CHECK(steps_for({"cab"}) == "c a b");
  CHECK(steps_for({"abc", "ac", "ac", "ac"}) == "a b?25% c");
  CHECK(steps_for({"abc", "a"}) == "a (b c)?50%");
  CHECK(steps_for({"abc", "ab", "ac", "a"}) == "a b?50% c?50%");
  CHECK(steps_for({"abd", "acd", "acd"}) == "a one_of(80:c 40:b) d");
  CHECK(steps_for({"ab", "bc"}) == "one_of(60:(a b) 60:(b c))");
  CHECK(steps_for({"a", "aa", "aaa"}) == "a*1..3");
  CHECK(steps_for({"a", "a", "aaaaaaaaa"}) == "one_of(80:a 40:a*9)");
  CHECK(steps_for({"abc", "ababc", "abababc"}) == "(a b)*1..3 c");
  CHECK(steps_for({"axa", "axc", "bxa", "bxc"}) == "one_of(60:a 60:b) x one_of(60:a 60:c)");
  CHECK(steps_for({"aba"}) == "a b a");
  CHECK(steps_for({"abcdca", "abcbcdca"}) == "a (b c)*1..2 d c a");
  CHECK(steps_for({"ab", "ab", "ba"}) == "a b");
}

TEST_CASE("calls without an order keep their numbers") {
  CHECK(steps_for({"aabcbc", "bcacab", "cbbaac"}) == "a*2 b*2 c*2");
  const Draft draft = draft_for({call('s', 0, 50, {call('a', 1, 20), call('b', 1, 20), call('c', 21, 40)}),
                                 call('s', 0, 50, {call('b', 1, 20), call('c', 1, 20), call('a', 21, 40)}),
                                 call('s', 0, 50, {call('c', 1, 20), call('a', 1, 20), call('b', 21, 40)})});
  CHECK(outline(handler(draft, "s").steps) == "parallel(a b c)/2");
}

TEST_CASE("the calls after a loop are no part of its last round") {
  CHECK(steps_for({"ababababababcccbdbdbd"}) == "(a b)*6 c*3 (b d)*3");
}

TEST_CASE("only instances that are active at the same time count") {
  const auto count = [](int requests_in_a_row) {
    const auto request = [&](int i) {
      RecordedCall made = call('s', 0, 5);
      made.instance = 1 + i / requests_in_a_row % 2;
      return made;
    };
    const auto found = group(draft_of(recording_of(20, request)), "s").count;
    return std::pair<int, Basis>(found.value, found.basis);
  };
  CHECK(count(1) == std::pair(2, Basis::measured));
  CHECK(count(10) == std::pair(1, Basis::inferred));
  CHECK(count(20) == std::pair(1, Basis::inferred));
}

TEST_CASE("the rate of a closed load includes its last request") {
  const auto request = [](int i) { return call('s', i * 10 - i % 2 * 4, i == 19 ? 399 : i * 10 + 5 + i % 2 * 4); };
  CHECK(draft_of(recording_of(20, request, 0)).rate() == 50);
}

TEST_CASE("overlapping calls become parallel steps") {
  const auto steps = [](const Calls& calls) {
    return outline(handler(draft_for({call('s', 0, 50, calls)}), "s").steps);
  };
  CHECK(steps({call('a', 1, 20), call('b', 1, 30), call('c', 30, 40)}) == "parallel(a b) c");
  CHECK(steps({call('a', 1, 10), call('c', 1, 40), call('b', 10, 30)}) == "parallel((a b) c)");
  CHECK(steps({call('a', 1, 10), call('c', 1, 20), call('b', 10, 30), call('d', 20, 40)}) == "parallel((a b) (c d))");
  CHECK(steps({call('a', 1, 10), call('a', 1, 20), call('a', 10, 30), call('a', 20, 40)}) == "a*4/2");
  CHECK(steps({call('a', 1, 10), call('b', 1, 40), call('a', 10, 30)}) == "parallel((a*2) b)");
  CHECK(steps({call('a', 1, 90), call('b', 1, 40)}) == "a& b");
  // Starts that are rounded to milliseconds only seem to overlap.
  CHECK(steps({call('a', 1, 4.7), call('b', 4, 50.6)}) == "a b");
}

TEST_CASE("own time excludes queueing and calls, and transit excludes the callee") {
  RecordedCall remote = call('a', 12, 32);
  remote.at_callee = during(19, 30);
  remote.queued_before = 5'000'000;
  RecordedCall root = call('s', 0, 35, {remote, call('b', 33, 500)});
  root.queued = 8'000'000;
  const Draft draft = draft_for({root});
  CHECK(model::time_yaml(handler(draft, "s").service_time.value) == "7ms");
  CHECK(model::time_yaml(handler(draft, "s").steps.at(0).time) == "4ms");
  CHECK(model::time_yaml(handler(draft, "a").service_time.value) == "11ms");
}

TEST_CASE("an error counts where it began") {
  const RecordedCall error = failed(call('a', 1, 11));
  SECTION("it is passed up, and the later calls stay certain") {
    const Draft draft = draft_for({in_turn("ab"), in_turn("ab"), in_turn("ab"), failed(call('s', 0, 11, {error}))});
    CHECK(handler(draft, "a").error_rate == 0.25);
    CHECK(handler(draft, "s").error_rate == 0);
    CHECK(outline(handler(draft, "s").steps) == "a b");
  }
  SECTION("it is ignored") {
    CHECK(outline(handler(draft_for({in_turn("a"), call('s', 0, 11, {error})}), "s").steps) == "a!");
  }
  SECTION("it is ignored, although most requests fail for another reason") {
    const RecordedCall ok = in_turn("a"), survived = call('s', 0, 11, {error});
    const Draft draft = draft_for({ok, failed(ok), failed(ok), survived, failed(survived), failed(survived)});
    CHECK(outline(handler(draft, "s").steps) == "a! error");
  }
  SECTION("it ends a loop, which would have been longer") {
    RecordedCall ended = failed(in_turn("aa"));
    ended.children.back().status = Status::error;
    const Draft draft = draft_for({in_turn("a"), ended, in_turn("aaaaaaaaa")});
    CHECK(outline(handler(draft, "s").steps) == "one_of(40:a 80:a*9)");
  }
  SECTION("it is retried") {
    RecordedCall retry = call('a', 15, 25);
    retry.is_retry = true;
    const Draft draft = draft_for({in_turn("a"), in_turn("a"), call('s', 0, 25, {error, retry})});
    CHECK(handler(draft, "a").error_rate == 0.25);
    CHECK(outline(handler(draft, "s").steps) == "a");
    CHECK(model::time_yaml(handler(draft, "s").service_time.value) == "1ms");
  }
  SECTION("it comes before or after the calls") {
    const DraftHandler own = handler(draft_for({in_turn("a"), failed(in_turn("a")), failed(in_turn(""))}), "s");
    CHECK(own.error_rate == 1.0 / 3);
    REQUIRE(outline(own.steps) == "a error");
    CHECK(own.steps[1].error_rate == 0.5);
  }
}

TEST_CASE("recursion gets a handler for each depth, and the calls below it do not") {
  const Draft draft = draft_for({call('a', 0, 50, {call('b', 1, 40, {call('a', 2, 30, {call('c', 3, 9)})})})});
  CHECK(group(draft, "a").handlers.at(1).name == "run (depth 2)");
  CHECK(handler(draft, "c").name == "run");
  // Neither trace has a cycle, but together they have one.
  const Draft mutual = draft_for({call('a', 0, 9, {call('b', 1, 8)}), call('b', 0, 9, {call('a', 1, 8)})});
  CHECK(handler(mutual, "a").steps.at(0).group == "b");
}

TEST_CASE("a proxy's operation gets a handler for each caller that uses it differently") {
  const auto through = [](char from, char to) { return call(from, 0, 9, {call('p', 1, 8, {call(to, 2, 7)})}); };
  const DraftGroup proxy = group(draft_for({through('a', 'x'), through('a', 'x'), through('b', 'y')}), "p");
  CHECK(outline(proxy.handlers.at(0).steps) == "x");
  CHECK(proxy.handlers.at(1).name == "run (from b)");
  CHECK(group(draft_for({through('a', 'x'), through('b', 'x')}), "p").handlers.size() == 1);
}

TEST_CASE("only times that are long together give a fast and a slow branch") {
  for (const bool together : {false, true}) {
    RandomStream random(1, 1);
    const Draft draft = draft_of(recording_of(600, [&](int) {
      Calls calls;
      double now = 0, draw = random.uniform();
      for (const char service : {'a', 'b', 'c', 'd'}) {
        if (!together) draw = random.uniform();
        calls.push_back(call(service, now, now + 1 / (draw + 0.02)));
        now += 1 / (draw + 0.02);
      }
      return call('s', 0, now + 1, calls);
    }));
    CHECK(outline(handler(draft, "s").steps) ==
          (together ? "one_of(300:(work a b c d) 300:(work a b c d))" : "a b c d"));
  }
}

TEST_CASE("a consumer is a subscriber, or gets one if it also serves requests") {
  const RecordedCall publish = message(call('t', 1, 3, {call('c', 20, 30), call('s', 21, 25)}));
  const Draft draft = draft_for({call('s', 0, 5, {publish})});
  CHECK(model::time_yaml(handler(draft, "s").steps.at(0).time) == "2ms");
  CHECK(group(draft, "c").topic == "t");
  CHECK(model::time_yaml(handler(draft, "c").service_time.value) == "10ms");
  CHECK(outline(handler(draft, "t-to-s").steps) == "s");
  const RecordedCall again = message(call('t', 0, 1, {call('c', 2, 9, {message(call('t', 3, 4))})}));
  CHECK(outline(handler(draft_for({again}), "t-to-c").steps) == "c");
  CHECK(group(draft_for({publish}), "producers").calls.at(0).group == "t");
}

TEST_CASE("the load has the recorded rate and pace") {
  const auto arrivals = [](const Recording& recording) { return draft_of(recording).groups.front().arrivals; };
  const auto request = [](int) { return in_turn("a"); };
  CHECK(arrivals(recording_of(3, request)).basis == Basis::assumed);
  Recording even = recording_of(100, request, 20);
  CHECK(arrivals(even).value == "constant rate=50/s");
  for (RecordedTrace& trace : even.periods[0].traces) trace.weight = 10;
  CHECK(arrivals(even).value == "poisson rate=500/s");

  RandomStream random(1, 2);
  double now = 0;
  const auto serial = [&](int) {
    const double start = now + 2;
    now = start + 20 + random.below(4);
    return call('s', start, now);
  };
  CHECK(arrivals(recording_of(50, serial, 0)).value == "closed outstanding=1 think=2ms");
  const auto at_random = [&](int) {
    while (!random.chance(0.05)) ++now;
    return call('s', now, now + 10);
  };
  CHECK(arrivals(recording_of(200, at_random, 0)).value.starts_with("poisson"));
}

TEST_CASE("an incident counts for the rate, but not for times or errors") {
  Recording recording = recording_of(100, [](int i) { return i < 50 ? call('s', 0, 5) : failed(call('s', 0, 900)); });
  for (RecordedTrace& trace : recording.periods[0].traces) trace.is_disturbed = trace.root.status != Status::ok;
  const Draft draft = draft_of(recording);
  CHECK(draft.groups.front().arrivals.value == "constant rate=1/s");
  CHECK(model::time_yaml(handler(draft, "s").service_time.value) == "5ms");
  CHECK(handler(draft, "s").error_rate == 0);
}

TEST_CASE("a run has 500 requests and a minute, unless that is expensive") {
  CHECK(model::run_length(5, 50, Duration::milliseconds(20)) == Duration::seconds(120));
  CHECK(model::run_length(500, 1000, Duration::milliseconds(20)) == Duration::seconds(60));
  CHECK(model::run_length(500, 50'000, Duration::milliseconds(20)) == Duration::seconds(2));
}

TEST_CASE("percentiles keep the mean, the median and the tail of skewed times") {
  RandomStream random(1, 3);
  const auto draw = [&](const std::string& text, int count) {
    const Distribution distribution = read_distribution(text).value();
    model::Times times(count);
    for (std::int64_t& time : times) time = distribution.sample_duration(random).nanoseconds();
    return model::sorted(times);
  };
  for (const char* source : {"exponential mean=5ms", "lognormal median=2ms sigma=1", "normal mean=1s deviation=0.1s"}) {
    const model::Times recorded = draw(source, 5000);
    const std::string text = model::time_yaml(model::summarise(recorded, 0));
    CAPTURE(text);
    const model::Times again = draw(text, 50'000);
    CHECK(std::abs(model::mean(again) / model::mean(recorded) - 1) < 0.06);
    for (const int at : {500, 990})
      CHECK(std::abs(1.0 * model::quantile(again, at) / model::quantile(recorded, at) - 1) < 0.1);
  }
  CHECK(model::time_yaml(model::summarise({100'000, 300'000}, 1'000'000'000)) == "200us");
}

TEST_CASE("calls beyond the size of a scenario are counted, and keep their time") {
  const Draft draft = draft_of(recording_of(1, [](int) { return in_turn(std::string(1200, 'a')); }));
  CHECK(outline(handler(draft, "s").steps) == "a*1000");
  CHECK(model::time_yaml(handler(draft, "s").service_time.value) == "2s");
  CHECK(draft.tallies.at(0).count == 200);
}

TEST_CASE("random trees with awkward names give drafts that load (sampled)") {
  const std::vector<std::string> names = {
      "none", "get",  "Get", "other", "a-1",     "a.1",    "users", "",   "\"x\": {y}, #z",
      "1",    "null", "on",  "é\n",   "publish", "a of b", "*",     "<<", "health"};
  for (std::uint64_t seed = 1; seed <= test::last_seed(50); ++seed) {
    CAPTURE(seed);
    RandomStream random(seed, 4);
    const int used = 1 + random.below(5), depth = 1 + random.below(3);
    Recording recording =
        recording_of(1 + random.below(40), [&](int) { return random_call(random, used, 0, depth, false); });
    for (int i = 1; i <= used; ++i) recording.texts[i] = names[(seed * 5 + i) % names.size()];
    CHECK(draft_of(recording).tallies.empty());
  }
}

}  // namespace orrery::trace_import::model_test
