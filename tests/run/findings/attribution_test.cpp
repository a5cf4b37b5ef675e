// The stages that name the fault behind a harmed request.
#include <algorithm>
#include <cmath>
#include <memory>
#include <vector>

#include <catch2/catch.hpp>

#include "parts/protocol/service_events.h"
#include "run/findings/bursts.h"
#include "run/findings/encounters.h"
#include "run/findings/pressure.h"
#include "two_tiers.h"

namespace orrery::findings {
namespace {

Evidence wait_for_db(int from, int to) { return {clue_named(kWaited), kApi, kDb, ms(from), ms(to)}; }

// The breaker of user has rejected calls since `opened`. The failure before this rejection was a call to `victim`.
Case rejection(int time, int opened, NodeId victim, int failed) {
  const NodeId caller = victim == kApi ? kUser : kApi;
  Evidence evidence{clue_named(calls::kBreakerRefused), kUser, kApi, ms(time), ms(time)};
  evidence.trigger =
      std::make_shared<Evidence>(Evidence{clue_named(kCallReset), caller, victim, ms(failed), ms(failed)});
  evidence.rejecting = ms(opened);
  return {.first = time, .begin = ms(time), .end = ms(time), .evidence = evidence};
}

std::vector<Blame> blames_in_one_burst(const TwoTiers& tiers, const std::vector<Case>& cases) {
  const std::span<const Case> burst(cases);
  return tiers.run.attribution.blame(cases, {&burst, 1}, Harm::failed_requests);
}

TEST_CASE("encounters: a short queue is the reason only if the fault did not slow the call") {
  TwoTiers tiers;
  const NodeId slowed = GENERATE(kDb, kIdle);
  Evidence call = wait_for_db(1000, 1100);
  call.queue = {clue_named(service::kQueueLength.name), 2};
  Blame blame = conclusive(call, tiers.faults);
  blame.strike = tiers.strike("slow", slowed, 0, 5000, 8);
  explain_wait(blame, call);
  CHECK(blame.reason.clue == (slowed == kDb ? clue_named(kSlowWork) : call.queue.clue));
  CHECK(blame.is_met == (slowed == kDb));
}

TEST_CASE("rejections: they do not depend on which of two faults failed the last call") {
  TwoTiers tiers;
  const Strike* outer = tiers.stop("kill", kApi, 1000, 4000);
  tiers.stop("kill", kDb, 1500, 2500);
  const NodeId last = GENERATE(kApi, kDb);
  const std::vector cases{rejection(1200, 1200, kApi, 1100), rejection(2000, 1200, kDb, 1900),
                          rejection(2400, 1200, last, 2300)};
  const std::vector<Blame> blames = blames_in_one_burst(tiers, cases);
  CHECK(std::ranges::count(blames, outer, &Blame::strike) == 3);
  CHECK(blames[2].reason.peer == kApi);
}

TEST_CASE("rejections: a fault has no claim on a breaker that has closed since its end") {
  TwoTiers tiers;
  const Strike* first = tiers.stop("kill", kApi, 1000, 4000);
  const Strike* second = tiers.stop("kill", kDb, 4500, 5000);
  const bool has_closed = GENERATE(false, true);
  const std::vector cases{rejection(3900, 1200, kApi, 3800), rejection(4700, has_closed ? 4700 : 1200, kDb, 4600)};
  CHECK(blames_in_one_burst(tiers, cases)[1].strike == (has_closed ? second : first));
}

TEST_CASE("rejections: a fault that failed no call takes none") {
  TwoTiers tiers;
  tiers.stop("kill", kDb, 500, 9000);
  const Strike* met = tiers.stop("kill", kApi, 1000, 2000);
  CHECK(blames_in_one_burst(tiers, {rejection(2900, 1200, kApi, 1900)})[0].strike == met);
}

TEST_CASE("rejections: a fault keeps its claim until the calls that it holds have ended") {
  TwoTiers tiers;
  const Strike* slow = tiers.strike("slow", kDb, 1000, 2000, 100);
  const Strike* outage = tiers.strike("outage", kDb, 2000, 2600);
  const int wait = GENERATE(1, 1000);
  tiers.faults.time_call(kApi, kDb, ms(1500), ms(1500 + wait));
  const std::vector pressures{pressure_on_calls(*slow), pressure_on_calls(*outage)};
  CHECK(heaviest_of(pressures, ms(2100), ms(3500)) == (wait == 1000 ? slow : outage));
}

TEST_CASE("attribution: a site that has recovered does not keep its fault when the next one strikes") {
  TwoTiers tiers;
  const Strike* first = tiers.strike("pause", kApi, 1000, 2000);
  const Strike* second = tiers.strike("crash", kApi, 5000, 6000);
  const auto cases = cases_where(5500, [](auto n) { return (n >= 1000 && n < 1500) || n >= 5000; });
  const std::vector<Blame> blames = blames_in_one_burst(tiers, cases);
  CHECK(std::ranges::count(blames, first, &Blame::strike) == 500);
  CHECK(std::ranges::count(blames, second, &Blame::strike) == 500);
}

TEST_CASE("pressure: a fault holds workers by the time that it adds to a request") {
  TwoTiers tiers;
  const Strike* slow = tiers.strike("slow", kDb, 1000, 2000, 10);
  CHECK(pressure_on_workers(*slow, 90_ms).rate == 0);
  tiers.faults.time_call(kApi, kDb, ms(1000), ms(1050));
  tiers.faults.time_call(kApi, kDb, ms(1900), ms(2050));
  tiers.faults.time_call(kApi, kDb, ms(2000), ms(9000));
  tiers.faults.time_call(kUser, kApi, ms(1500), ms(9000));
  CHECK(std::abs(pressure_on_workers(*slow, 90_ms).rate - 0.5) < 1e-9);
  CHECK(std::abs(pressure_on_workers(*slow, 810_ms).rate - 0.1) < 1e-9);
  CHECK(feeds_queues(*slow, 90_ms));
  CHECK(!feeds_queues(*slow, 810_ms));
}

TEST_CASE("pressure: a queue belongs to the fault with the most work left in it") {
  TwoTiers tiers;
  const std::vector<Pressure> feeders{{tiers.strike("pause", kDb, 1000, 3000), 1},
                                      {tiers.strike("pause", kApi, 3000, 6000), 1}};
  CHECK(heaviest_of(feeders, ms(1100), ms(3900)) == feeders[0].strike);
  CHECK(heaviest_of(feeders, ms(1100), ms(4100)) == feeders[1].strike);
  CHECK(heaviest_of(feeders, ms(1100), ms(60'000)) == feeders[1].strike);
}

TEST_CASE("pressure: a short surge outweighs a longer pause, unless its queue has drained") {
  TwoTiers tiers;
  const std::vector<Pressure> feeders{pressure_on_workers(*tiers.strike("overload", kUser, 1000, 2000, 12), 1_ms),
                                      {tiers.strike("pause", kDb, 3000, 6000), 1}};
  CHECK(feeders[0].rate == 11);
  CHECK(heaviest_of(feeders, ms(1100), ms(9000)) == feeders[0].strike);
  CHECK(heaviest_of(feeders, ms(2900), ms(9000)) == feeders[1].strike);
}

TEST_CASE("pressure: a fault gets no weight from the time in which the node kept up") {
  TwoTiers tiers;
  const std::vector<Pressure> feeders{{tiers.strike("slow", kDb, 0, 9000, 2), 0.5},
                                      {tiers.strike("pause", kDb, 7000, 8000), 1}};
  CHECK(heaviest_of(feeders, ms(7100), ms(8000)) == feeders[1].strike);
}

TEST_CASE("pressure: a brief fault does not take over a queue that sustains itself") {
  TwoTiers tiers;
  const std::vector<Pressure> feeders{{tiers.strike("pause", kDb, 1000, 2000), 1},
                                      {tiers.strike("pause", kDb, 7000, 9000), 1}};
  CHECK(heaviest_of(feeders, ms(1100), ms(9500)) == feeders[0].strike);
  CHECK(heaviest_of(std::span(feeders).last(1), ms(1100), ms(9500)) == nullptr);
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

TEST_CASE("attribution: without a call as evidence, a stop outweighs a slowdown that is nearer in time") {
  TwoTiers tiers;
  const Strike* earlier = tiers.strike("pause", kDb, 3000, 6000);
  const bool only_slows = GENERATE(false, true);
  const Strike* later = tiers.strike(only_slows ? "slow" : "crash", kDb, 4999, 6000);
  const Onset onset{.place = tiers.system.find("db"), .time = ms(5000)};
  CHECK(tiers.run.attribution.suspect(onset) == (only_slows ? earlier : later));
}

TEST_CASE("timing: a final check names only the fault behind damage that lasts") {
  TwoTiers tiers;
  const Strike* crash = tiers.strike("crash", kDb, 1000, 2000);
  const GroupSpec* db = tiers.system.find("db");
  Incident violation{
      {.kind = Harm::violation, .source = RunFinding::Source::invariant, .episodes = {{tiers.run.end, tiers.run.end}}},
      db};
  std::vector<Incident> others;
  if (GENERATE(false, true))
    others.push_back({{.kind = Harm::lost_data, .source = RunFinding::Source::ledger}, db, {crash}});
  attribute_by_timing(violation, others, tiers.run);
  CHECK(violation.strikes.size() == others.size());
}

TEST_CASE("attribution: a mild slowdown takes no harm from a strong one") {
  TwoTiers tiers;
  const Strike* strong = tiers.strike("slow", kDb, 1000, 3000, 40);
  tiers.strike("slow", kDb, 1999, 9000, 1.2);
  const auto cases = cases_where(3500, [](auto n) { return n >= 2000; });
  const auto blames = tiers.run.attribution.blame(cases, find_bursts(cases, 0), Harm::failed_requests);
  CHECK(std::ranges::count(blames, strong, &Blame::strike) == 1500);
}

TEST_CASE("strikes: an absence passes to the fault that prolongs it") {
  TwoTiers tiers;
  const auto strike = [&](const char* verb, NodeId node, int begin) {
    tiers.faults.begin({verb, find_fault_verb(verb), ms(begin), Instant::max(), {{node}, {}, {}}});
    return &tiers.faults.strikes().back();
  };
  const Strike* kill = strike("kill", kDb, 1000);
  tiers.faults.stop(kDb, ms(1000), false);
  const NodeId victim = GENERATE(kDb, kApi);
  const Strike* crash = strike("crash", victim, 2000);
  tiers.faults.end("kill", ms(3000));
  tiers.faults.resume(kDb, ms(5000));
  CHECK(tiers.faults.absence(kDb, ms(2500), ms(2500))->strike == kill);
  CHECK(tiers.faults.absence(kDb, ms(4000), ms(4000))->strike == (victim == kDb ? crash : kill));
  CHECK(kill->end == ms(victim == kDb ? 3000 : 5000));
}

TEST_CASE("strikes: a cut holds a link until its last message arrives") {
  TwoTiers tiers;
  const Strike* cut = tiers.strike("isolate", kDb, 1000, 2000);
  tiers.faults.release(kDb, kApi, ms(1500), ms(3000));
  CHECK(cut->holds(kApi, kDb, ms(2500), ms(2600)));
  CHECK(!cut->holds(kApi, kDb, ms(3000), ms(3100)));
  CHECK(!cut->holds(kUser, kDb, ms(2500), ms(2600)));
}

}  // namespace
}  // namespace orrery::findings
