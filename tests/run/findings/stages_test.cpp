// Each stage of sim/run/findings, on values made by hand.
#include <random>

#include <catch2/catch.hpp>

#include "parts/calls/call_events.h"
#include "parts/deployment/deployment_events.h"
#include "parts/protocol/service_events.h"
#include "run/findings/baseline.h"
#include "run/findings/bursts.h"
#include "run/findings/deployment_clues.h"
#include "run/findings/incident.h"
#include "run/findings/thresholds.h"
#include "two_tiers.h"

namespace orrery::findings {
namespace {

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
  CHECK(met->cause.detail == 1);
  CHECK(instances.interruption(kApi, ms(0), ms(9)) == nullptr);
  CHECK(instances.interruption(kApi, ms(30), ms(40)) == nullptr);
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

TEST_CASE("backlogs: a fault is named only if the growth began with it, and a final check follows suit") {
  TwoTiers tiers;
  tiers.strike("pause", kDb, 4000, 5000);
  const int stuck_at = GENERATE(0, 4000);
  for (int time = stuck_at; time < 10'000; ++time)
    tiers.backlogs.add({.kind = LoadSample::Kind::backlog, .a = time - stuck_at + 1, .node = kApi, .time = ms(time)});
  tiers.backlogs.finish(ms(10'000));
  const GroupSpec* api = tiers.system.find("api");
  CHECK(tiers.backlogs.of(api).back().length == 10'000 - stuck_at);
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
  Series lag{find_metric("unfinished_age"), tiers.system.find("api"), 90 * usual, true, {}, 5000};
  for (std::int64_t step = 1; step <= 100; ++step)
    lag.samples.push_back({ms(100 * step), step < 5 ? std::min(90 * usual, 3e9) : usual, 100_ms});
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
  CHECK(tiers.blames_fault("unfinished_age", [&](int time) { return 1e6 * std::max(80, time - stuck_at); }) ==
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
  CHECK(tiers.blames_fault("unfinished_age", lag_at) == (earlier == 0));
}

TEST_CASE("lags: a stopped client can cause one only when it returns") {
  TwoTiers tiers;
  tiers.strike("pause", kUser, 4000, 7000);
  const int stuck_at = GENERATE(5000, 7000);
  CHECK(tiers.blames_fault("unfinished_age", [&](int time) { return 1e6 * std::max(1, time - stuck_at); }) ==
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

TEST_CASE("losses: a finding counts all that a store lacks, and begins with the earliest") {
  const DataIncident later{.place = "db", .count = 20, .time = ms(4000), .risk = "later", .is_dated = true};
  DataIncident earlier{.place = "db", .count = 4, .time = ms(3000), .risk = "earlier", .is_dated = true};
  DataReport data;
  data.accounts.resize(2);
  data.accounts[0].group = "db";
  data.accounts[1].group = "legacy";
  SECTION("in order") { data.accounts[0].losses = {earlier, later}; }
  SECTION("the older write is lost later") { data.accounts[0].losses = {later, earlier}; }
  SECTION("another store acknowledged the write") {
    earlier.place = "legacy";
    earlier.involves = "db";
    data.accounts[0].losses = {later};
    data.accounts[1].losses = {earlier};
  }
  const auto incidents = data_incidents(data, SystemGraph());
  REQUIRE(incidents.size() == 1);
  CHECK(incidents[0].finding.amount == 24);
  CHECK(incidents[0].finding.risk == "earlier");
  CHECK(incidents[0].finding.episodes.at(0).begin == ms(3000));
}

TEST_CASE("requests: a crash is not blamed for requests that mostly fail anyway") {
  TwoTiers tiers;
  tiers.strike("crash", kDb, 1000, 2000);
  tiers.faults.stop(kDb, ms(1000), false);
  const int tenths = GENERATE(4, 6);
  ClientLog log(1_s);
  log.sent = log.ended = 2000;
  log.calm = 1000;
  log.operations[kNoName] = {};
  for (const Case& one : cases_where(2000, [&](auto n) { return n >= 1000 || n % 10 < tenths; })) log.failed.add(one);
  const auto incidents = request_incidents(*tiers.system.find("user"), log, tiers.run);
  CHECK(incidents.at(0).strikes.empty() == (tenths == 6));
  CHECK(incidents.at(0).finding.amount == (tenths == 6 ? 1600 : 1000));
}

TEST_CASE("requests: the harm of the start-up does not excuse a fault that follows soon") {
  TwoTiers tiers;
  const int crash = GENERATE(21, 30);
  // With 19, the harm outlasts the first success. It is then no start-up, but only one case is the baseline.
  const int early = GENERATE(19, 20);
  tiers.strike("crash", kDb, crash, 60);
  tiers.faults.stop(kDb, ms(crash), false);
  ClientLog log(1_s);
  log.sent = log.ended = 2000;
  log.calm = crash;
  log.operations[kNoName].first_success = ms(20);
  log.operations[kNoName].last_success = ms(2000);
  for (Case one : cases_where(60, [](auto n) { return n < 20 || n >= 30; })) {
    one.is_early = one.first < early;
    log.failed.add(one);
  }
  const auto incidents = request_incidents(*tiers.system.find("user"), log, tiers.run);
  REQUIRE(incidents.size() == 2);
  CHECK(incidents[0].finding.faults == std::vector<std::string>{"crash"});
  CHECK(incidents[0].finding.amount == 30);
  CHECK((incidents[1].finding.basis == RunFinding::Basis::start_up) == (early == 20));
  CHECK(incidents[1].finding.amount == 20);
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
