// Each stage of sim/findings, on values made by hand.
#include <random>

#include <catch2/catch.hpp>

#include "findings/baseline.h"
#include "findings/bursts.h"
#include "findings/deployment_clues.h"
#include "findings/incident.h"
#include "findings/pressure.h"
#include "findings/thresholds.h"
#include "patterns/registry.h"
#include "scenario/loader.h"
#include "services/calls/call_events.h"
#include "services/deployment/deployment_events.h"
#include "services/protocol/service_events.h"

namespace orrery::findings {
namespace {

using namespace literals;

constexpr NodeId kUser{0}, kApi{1}, kDb{2}, kIdle{3};

Instant ms(std::int64_t count) { return Instant::at(Duration::milliseconds(count)); }

Step attempt(NodeId node, NodeId peer, int time) { return {.node = node, .peer = peer, .time = ms(time)}; }
Step failure(NodeId node, NodeId peer, int time, Name how) {
  return {Step::Type::failure, node, peer, ms(time), clue_named(how)};
}

// Request n is sent at n ms, and times out on db.
std::vector<Case> cases_where(std::int64_t requests, const auto& is_harmed) {
  std::vector<Case> cases;
  for (std::int64_t n = 0; n < requests; ++n)
    if (is_harmed(n))
      cases.push_back(
          {.first = n, .begin = ms(n), .end = ms(n), .evidence = {clue_named(kCallTimedOut), kApi, kDb, ms(n), ms(n)}});
  return cases;
}

struct TwoTiers {
  static Scenario load() {
    ScenarioText text;
    text.text = R"({ orrery: 1, title: Two tiers, run_for: 10s, system: {
      user: { kind: client, calls: { api: { timeout: 1s } } }, api: { kind: service, calls: { db: { timeout: 1s } } },
      db: { kind: service }, idle: { kind: service } } })";
    return load_scenario_text(text, {}).value();
  }
  const Strike* strike(const char* verb, NodeId node, int begin, int end, std::optional<double> factor = {}) {
    faults.begin({verb, find_fault_verb(verb), ms(begin), ms(end), {{node}, {}, {}}, {system.group_of(node)}, factor});
    return &faults.strikes().back();
  }
  // Whether a fault is named for a metric of api. `value_at` takes the time in milliseconds.
  bool blames_fault(const char* metric, const auto& value_at) const {
    Series series{find_metric(metric), system.find("api"), 0, true, {}, 5000};
    for (int time = 100; time <= 10'000; time += 100) {
      series.samples.push_back({ms(time), value_at(time), 100_ms});
      series.figure = std::max(series.figure, value_at(time));
    }
    std::vector<Incident> incidents;
    add_metric_incidents(series, run, incidents);
    REQUIRE(!incidents.empty());
    return std::ranges::any_of(incidents, [](const Incident& one) { return !one.strikes.empty(); });
  }

  Scenario scenario = load();
  const SystemGraph& system = system_of(scenario.groups[0].values);
  FaultLog faults;
  ClueLog clues{system};
  BacklogLog backlogs{system, Polls(10_s)};
  NameTable names;
  InstanceLog instances{system};
  RunFacts run{system, faults, clues, backlogs, instances, names, ms(10'000), 1_s};
};

Record at_api(RecordKind kind, Name name, int time, std::int64_t a = 0) {
  Record record{};
  record.kind = kind;
  record.name = name.id();
  record.node = kApi;
  record.time = ms(time);
  record.a = a;
  return record;
}

TEST_CASE_METHOD(TwoTiers, "instances: the throttled time of a period equals a count of its milliseconds") {
  instances.supervise(*system.find("api"), nullptr);
  std::mt19937 random(1);
  std::vector<bool> is_stopped(1000);
  for (int end = 100; end <= 1000; end += 100) {
    const int length = static_cast<int>(random() % 100);
    instances.add(at_api(RecordKind::event, deployment::kThrottled, end - length, ms(length).nanoseconds()));
    std::fill_n(is_stopped.begin() + end - length, length, true);
  }
  for (int from = 0; from < 700; from += 7) {
    const int to = from + static_cast<int>(random() % 300);
    CHECK(instances.throttled(kApi, ms(from), ms(to)) ==
          Duration::milliseconds(std::count(is_stopped.begin() + from, is_stopped.begin() + to, true)));
  }
}

TEST_CASE_METHOD(TwoTiers, "instances: a kill stays the cause through the back-off and the start") {
  instances.supervise(*system.find("api"), nullptr);
  instances.add(at_api(RecordKind::event, deployment::kOutOfMemory, 10));
  instances.add(at_api(RecordKind::crashed, {}, 10));
  instances.add(at_api(RecordKind::event, deployment::kBackingOff, 10));
  instances.add(at_api(RecordKind::event, deployment::kStarting, 20));
  instances.add(at_api(RecordKind::restarted, {}, 30));
  const Interruption* met = instances.interruption(kApi, ms(25), ms(26));
  REQUIRE(met != nullptr);
  CHECK(met->cause.clue == clue_named(kMemoryKill));
  CHECK(met->cause.b == 1);
  CHECK(instances.interruption(kApi, ms(0), ms(9)) == nullptr);
  CHECK(instances.interruption(kApi, ms(30), ms(40)) == nullptr);
}

TEST_CASE("evidence: an error that spreads to the client is that of the innermost call") {
  const std::vector steps{attempt(kUser, kApi, 0), attempt(kApi, kDb, 1), failure(kApi, kDb, 101, kCallTimedOut),
                          failure(kUser, kApi, 102, kCallRefused)};
  const Evidence found = last_failure(steps).value_or(Evidence());
  CHECK(found.clue == clue_named(kCallTimedOut));
  CHECK(found.peer == kDb);
}

TEST_CASE("evidence: a timeout lies where the request waited longest, and not where it was last") {
  const int forwarded = GENERATE(10, 990);
  const std::vector steps{attempt(kUser, kApi, 0), attempt(kApi, kDb, forwarded),
                          failure(kUser, kApi, 1000, kCallTimedOut)};
  CHECK(last_failure(steps).value_or(Evidence()).peer == (forwarded == 10 ? kDb : kApi));
}

TEST_CASE("evidence: a queued retry does not wait for the calls of the attempt before it") {
  Step retry = attempt(kUser, kApi, 1000);
  retry.is_retry = true;
  retry.queue = {clue_named(service::kQueueLength.name), 500};
  const std::vector steps{attempt(kUser, kApi, 0), retry, attempt(kApi, kDb, 1100),
                          failure(kUser, kApi, 2000, kCallTimedOut)};
  CHECK(last_failure(steps).value_or(Evidence()).queue.length == 500);
}

TEST_CASE("evidence: a failure with a fallback fails no request") {
  const std::vector steps{attempt(kUser, kApi, 0), attempt(kApi, kDb, 1), failure(kApi, kDb, 2, kCallReset),
                          Step{Step::Type::fallback, kApi, kNoNode, ms(2)}};
  CHECK(!last_failure(steps));
  CHECK(last_failure(steps, true).value_or(Evidence()).peer == kDb);
}

TEST_CASE("pace: the limits grow with the latency and with its tail") {
  const Duration usual = GENERATE(1_ms, 1_s);
  std::vector latencies(200, usual);
  CHECK(pace_of(latencies).slow == usual * 2);
  CHECK(pace_of(latencies).overdue == usual * 10);
  for (std::size_t i = 0; i < latencies.size(); i += 20) latencies[i] = usual * 50;
  CHECK(pace_of(latencies).overdue == usual * 100);
}

TEST_CASE("bursts: chance makes none, and an outage is found beside any normal level") {
  const unsigned percent = GENERATE(1U, 5U, 20U);
  std::mt19937 random(percent);
  CHECK(find_bursts(cases_where(5000, [&](auto) { return random() % 100 < percent; }), percent / 100.0).empty());
  const auto cases = cases_where(5000, [&](auto n) { return random() % 100 < percent || (n >= 2000 && n < 3000); });
  const auto bursts = find_bursts(cases, percent / 100.0);
  REQUIRE(bursts.size() == 1);
  CHECK(std::abs(bursts[0].front().first - 2000) * percent < 300);
  CHECK(std::abs(bursts[0].back().first - 3000) * percent < 300);
}

TEST_CASE("episodes: healthy requests divide them, and only the last can reach the end") {
  const auto cases = cases_where(1000, [](auto n) { return n % 3 == 0 && (n < 300 || n >= 600); });
  const std::vector<Episode> episodes = episodes_of(cases);
  REQUIRE(episodes.size() == 2);
  CHECK(episodes[0].amount == 100);
  CHECK(episodes[1].begin == ms(600));
  CHECK(lasts_until(cases, ms(1001)));
  CHECK(!lasts_until(cases, ms(1100)));
}

TEST_CASE("cases: merging bounds the memory, and keeps the count and the episodes") {
  const auto cases = cases_where(100'000, [](auto n) { return n < 30'200 || n >= 30'700; });
  CaseList list(1_s);
  for (const Case& one : cases) list.add(one);
  const std::vector<Case> kept = list.in_order();
  CHECK(kept.size() < 2 * kCasesKept);
  CHECK(count_of(kept) == std::ssize(cases));
  REQUIRE(episodes_of(kept).size() == 2);
  CHECK(episodes_of(kept)[1].begin == ms(30'700));
}

TEST_CASE("attribution: evidence outweighs a fault that is nearer in time, and the aftermath stays with it") {
  TwoTiers tiers;
  const Strike* crash = tiers.strike("crash", kDb, 1000, 3000);
  tiers.faults.stop(kDb, ms(1000), false);
  tiers.strike("overload", kUser, 1999, 9000);
  tiers.faults.resume(kDb, ms(3000));
  const auto cases = cases_where(3500, [](auto n) { return n >= 2000; });
  const auto blames = tiers.run.attribution.blame(cases, find_bursts(cases, 0), Harm::failed_requests);
  CHECK(std::ranges::count(blames, crash, &Blame::strike) == 1500);
  CHECK(std::ranges::count(blames, true, &Blame::is_met) == 1000);
  CHECK(blames[0].reason.clue == clue_named(kCalledDown));
}

TEST_CASE("attribution: a fault that is disconnected, later or long over is no suspect") {
  TwoTiers tiers;
  const Strike* past = tiers.strike("slow", kDb, 100, 200);
  tiers.strike("pause", kIdle, 4000, 6000);
  tiers.strike("crash", kDb, 5001, 6000);
  Onset onset{.place = tiers.system.find("api"), .time = ms(5000)};
  CHECK(tiers.run.attribution.suspect(onset) == nullptr);
  onset.may_be_late = true;
  CHECK(tiers.run.attribution.suspect(onset) == past);
}

TEST_CASE("attribution: a mild slowdown takes no harm from a strong one") {
  TwoTiers tiers;
  const Strike* strong = tiers.strike("slow", kDb, 1000, 3000, 40);
  tiers.strike("slow", kDb, 1999, 9000, 1.2);
  const auto cases = cases_where(3500, [](auto n) { return n >= 2000; });
  const auto blames = tiers.run.attribution.blame(cases, find_bursts(cases, 0), Harm::failed_requests);
  CHECK(std::ranges::count(blames, strong, &Blame::strike) == 1500);
}

TEST_CASE("requests: a queued request keeps a later call only if that alone makes it slow") {
  const int work = GENERATE(20, 21);
  Request request{.steps = {attempt(kUser, kApi, 0), attempt(kApi, kDb, 500)}};
  request.steps[0].queue = {clue_named(service::kQueueLength.name), 50};
  ClientLog log(1_s);
  log.operations[request.invoked.name].pace = Pace{10_ms, 20_ms, 100_ms};
  log.end(request, Request::Outcome::succeeded, ms(500 + work));
  const Case late = log.overdue.in_order().at(0);
  CHECK(late.evidence.peer == kApi);
  CHECK((late.slow_work ? late.slow_work->peer : kNoNode) == (work > 20 ? kDb : kNoNode));
}

TEST_CASE("pressure: a queue belongs to the fault with the most work left in it") {
  TwoTiers tiers;
  const std::vector feeders{tiers.strike("pause", kDb, 1000, 3000), tiers.strike("pause", kApi, 3000, 6000)};
  CHECK(heaviest_of(feeders, ms(1100), ms(3900)) == feeders[0]);
  CHECK(heaviest_of(feeders, ms(1100), ms(4100)) == feeders[1]);
  CHECK(heaviest_of(feeders, ms(1100), ms(60'000)) == feeders[1]);
}

TEST_CASE("pressure: a short surge outweighs a longer pause") {
  TwoTiers tiers;
  const std::vector feeders{tiers.strike("overload", kUser, 1000, 2000, 12), tiers.strike("pause", kDb, 3000, 6000)};
  CHECK(pressure_of(*feeders[0]) == 11);
  CHECK(heaviest_of(feeders, ms(1100), ms(9000)) == feeders[0]);
}

TEST_CASE("pressure: a fault gets no weight from the time in which the node kept up") {
  TwoTiers tiers;
  const std::vector feeders{tiers.strike("slow", kDb, 0, 9000, 2), tiers.strike("pause", kDb, 7000, 8000)};
  CHECK(heaviest_of(feeders, ms(7100), ms(8000)) == feeders[1]);
}

TEST_CASE("pressure: a brief fault does not take over a queue that sustains itself") {
  TwoTiers tiers;
  const std::vector feeders{tiers.strike("pause", kDb, 1000, 2000), tiers.strike("pause", kDb, 7000, 9000)};
  CHECK(heaviest_of(feeders, ms(1100), ms(9500)) == feeders[0]);
  CHECK(heaviest_of(std::span(feeders).last(1), ms(1100), ms(9500)) == nullptr);
}

TEST_CASE("strikes: a cut holds a link until its last message arrives") {
  TwoTiers tiers;
  const Strike* cut = tiers.strike("isolate", kDb, 1000, 2000);
  tiers.faults.release(kDb, kApi, ms(1500), ms(3000));
  CHECK(cut->holds(kApi, kDb, ms(2500), ms(2600)));
  CHECK(!cut->holds(kApi, kDb, ms(3000), ms(3100)));
  CHECK(!cut->holds(kUser, kDb, ms(2500), ms(2600)));
}

TEST_CASE("backlogs: a fault is named only if the growth began with it, and a final check follows suit") {
  TwoTiers tiers;
  tiers.strike("pause", kDb, 4000, 5000);
  const int stuck_at = GENERATE(0, 4000);
  for (int time = stuck_at; time < 10'000; ++time)
    tiers.backlogs.add({.kind = LoadSample::Kind::backlog, .a = time - stuck_at + 1, .node = kApi, .time = ms(time)});
  tiers.backlogs.finish(ms(10'000));
  const GroupSpec* api = tiers.system.find("api");
  CHECK(tiers.backlogs.of(api).back().lag == ms(10'000) - ms(stuck_at));
  std::vector<Incident> incidents{
      {{.kind = Harm::backlog, .source = RunFinding::Source::ledger, .is_ongoing = true}, api},
      {{.kind = Harm::violation, .source = RunFinding::Source::invariant, .episodes = {{ms(9999), ms(9999)}}}, api}};
  for (Incident& one : incidents) {
    attribute_by_timing(one, incidents, tiers.run);
    CHECK(one.strikes.empty() == (stuck_at == 0));
  }
}

TEST_CASE("lags: neither a steady lag nor that of the start-up is an incident") {
  TwoTiers tiers;
  tiers.strike("pause", kDb, 5000, 7000);
  const double usual = GENERATE(1e7, 1.2e9);
  Series lag{find_metric("lag_time"), tiers.system.find("api"), 90 * usual, true, {}, 5000};
  for (std::int64_t step = 1; step <= 100; ++step)
    lag.samples.push_back({ms(100 * step), step < 5 ? 90 * usual : usual, 100_ms});
  std::vector<Incident> incidents;
  add_metric_incidents(lag, tiers.run, incidents);
  CHECK(incidents.empty());
  for (std::size_t step = 50; step < 100; ++step)
    lag.samples[step].value = usual + 1e8 * static_cast<double>(step - 49);
  add_metric_incidents(lag, tiers.run, incidents);
  REQUIRE(incidents.size() == 1);
  CHECK(incidents[0].finding.amount == usual + 5e9);
  CHECK(incidents[0].finding.faults == std::vector<std::string>{"pause"});
}

TEST_CASE("lags: a fault is not blamed for an event that was already late") {
  TwoTiers tiers;
  tiers.strike("pause", kDb, 5000, 9000);
  const int stuck_at = GENERATE(4700, 5000);
  CHECK(tiers.blames_fault("lag_time", [&](int time) { return 1e6 * std::max(80, time - stuck_at); }) ==
        (stuck_at == 5000));
}

TEST_CASE("lags: one that outlasts its fault must stand out from those before it") {
  TwoTiers tiers;
  tiers.strike("pause", kDb, 6000, 6500);
  const int earlier = GENERATE(0, 2000);
  const auto lag_at = [&](int time) {
    if (time > 6000 && time < 8000) return 1e6 * (time - 6000);
    return time > 1000 && time < 1000 + earlier ? 1e6 * (time - 1000) : time == 100 ? 2e6 : 1e6;
  };
  CHECK(tiers.blames_fault("lag_time", lag_at) == (earlier == 0));
}

TEST_CASE("lags: a stopped client can cause one only when it returns") {
  TwoTiers tiers;
  tiers.strike("pause", kUser, 4000, 7000);
  const int stuck_at = GENERATE(5000, 7000);
  CHECK(tiers.blames_fault("lag_time", [&](int time) { return 1e6 * std::max(1, time - stuck_at); }) ==
        (stuck_at == 7000));
}

TEST_CASE("stale reads: a fault is named only if they differ from the time without it") {
  TwoTiers tiers;
  const int begin = GENERATE(0, 4000);
  tiers.strike("isolate", kDb, begin, begin + 1000);
  CHECK(!tiers.blames_fault("stale_reads", [](int) { return 0.1; }));
  CHECK(!tiers.blames_fault("stale_reads", [](int time) { return time > 9000 ? 0.5 : 0; }));
  CHECK(tiers.blames_fault("stale_reads", [&](int time) { return time > begin && time <= begin + 1000 ? 0.9 : 0.1; }));
}

TEST_CASE("losses: a fault is named if it multiplies those of the design") {
  TwoTiers tiers;
  tiers.strike("isolate", kApi, 4000, 5000);
  const int during = GENERATE(1, 30);
  std::map<Instant, std::int64_t> writes;
  for (int time = 500; time < 10'000; time += 1000) writes[ms(time)] = time == 4500 ? during : 1;
  Incident loss{{.kind = Harm::lost_data, .amount = 9.0 + during}, tiers.system.find("db")};
  attribute_later_losses(loss, writes, Polls(10_s), tiers.run);
  CHECK(loss.strikes.empty() == (during == 1));
}

TEST_CASE("requests: a crash is not blamed for requests that fail anyway") {
  TwoTiers tiers;
  tiers.strike("crash", kDb, 1000, 2000);
  tiers.faults.stop(kDb, ms(1000), false);
  const int tenths = GENERATE(5, 9);
  ClientLog log(1_s);
  log.sent = log.ended = 2000;
  log.calm = 1000;
  log.operations[kNoName] = {};
  for (const Case& one : cases_where(2000, [&](auto n) { return n >= 1000 || n % 10 < tenths; })) log.failed.add(one);
  const auto incidents = request_incidents(*tiers.system.find("user"), log, tiers.run);
  CHECK(incidents.at(0).strikes.empty() == (tenths == 9));
  CHECK(incidents.at(0).finding.amount == (tenths == 9 ? 1900 : 1000));
}

TEST_CASE("baseline: the worst stretch allows for clusters, and the mean does not") {
  const auto calm = cases_where(1000, [](auto n) { return n >= 500 && n < 550; });
  const auto cases = cases_where(2100, [](auto n) { return n >= 2000; });
  CHECK(expected_cases(cases, calm, 1000, false) == 5);
  CHECK(expected_cases(cases, calm, 1000, true) == 50);
}

TEST_CASE("polls: a long end leaves the steps near a fault short, and adds few") {
  std::vector<Fault> planned(1);
  planned[0].schedule.when.begin.offset = 4_s;
  CHECK(Polls(10_s, planned).step_after(ms(0)) == 100_ms);
  const Duration run_for = GENERATE(100_s, 100000_s);
  const Polls polls(run_for, planned);
  CHECK(polls.step_after(ms(4000)) == 400_ms);
  std::int64_t count = 0;
  for (Instant time = ms(0); time.since_start() < run_for; time = time + polls.step_after(time)) ++count;
  CHECK(count < 2 * kPolls);
}

TEST_CASE("ranking: an outage precedes more background errors, and its own waits are minor") {
  const auto of_user = [](Harm kind, double amount, RunFinding::Basis basis) {
    return Incident{
        {.kind = kind, .source = RunFinding::Source::requests, .subject = "user", .amount = amount, .basis = basis}};
  };
  std::vector incidents{of_user(Harm::overdue_requests, 40, RunFinding::Basis::evidence),
                        of_user(Harm::failed_requests, 900, RunFinding::Basis::background),
                        of_user(Harm::failed_requests, 50, RunFinding::Basis::evidence)};
  rank(incidents, ms(10'000));
  CHECK(incidents[0].finding.amount == 50);
  CHECK(!incidents[1].finding.is_minor);
  CHECK(incidents[2].finding.is_minor);
}

TEST_CASE("circumstances: a clue counts only if it was rare before the fault") {
  TwoTiers tiers;
  const int first_error = GENERATE(0, 5000);
  for (int time = first_error; time < 10'000; time += 50)
    tiers.clues.add({clue_named(service::kErrorAnswered), kDb, kApi, ms(time)});
  Incident backlog{{.kind = Harm::backlog}, tiers.system.find("api")};
  backlog.attribute_to(tiers.strike("outage", kDb, 5000, 10'000));
  add_circumstances(backlog, {}, tiers.run);
  CHECK(backlog.circumstances.size() == (first_error == 0 ? 0U : 1U));
}

}  // namespace
}  // namespace orrery::findings
