// Applies the actions that a click offers, as both front ends do, and looks for their consequences.
#include <fmt/format.h>

#include "base/text/words.h"
#include "run/findings/thresholds.h"
#include "run/outcome/watched_run.h"
#include "scenario/library.h"
#include "support/suite.h"
#include "support/test_part.h"

namespace orrery::view {
namespace {

// Elections, trips, moves and rollbacks.
std::map<std::string, double> reactionsOf(const RunResult& result) {
  std::map<std::string, double> all;
  for (const RunFinding& one : result.findings)
    if (one.kind == Harm::mechanism && one.source == RunFinding::Source::metric && one.evidence != "fallback_rate")
      all[one.evidence] += one.amount;
  return all;
}

bool endsInOutage(const RunResult& result) {
  return std::ranges::any_of(result.findings, [](const RunFinding& one) {
    return one.kind == Harm::failed_requests && one.is_ongoing && std::ranges::count(one.faults, "break-1") > 0;
  });
}

void checkAction(const WatchedRun& before, const Action& action) {
  const WatchedRun after(before.with(action));
  const std::string text = scene::consequence_text(before.run, after.run, after.file);
  INFO(fmt::format("{} at {} of {}: {} => {}", before.run.scenario.name, to_text(action.at),
                   to_text(after.run.result.end), action.command.faults.back(), text));
  CHECK(words(text.substr(0, text.find(". "))).size() <= findings::kHeadlineWords);
  CHECK(std::ranges::count(after.marks.faults(), name_id("break-1"), &FaultSpan::id) > 0);
  // A much longer run is the judge: it must show no further reaction, and no recovery that this one lacks.
  Scenario longer = after.run.scenario;
  longer.run_for = longer.run_for * 3;
  const RunResult whole = test::finished(longer).result;
  if (endsInOutage(whole)) return;
  CHECK_FALSE(endsInOutage(after.run.result));
  if (reactionsOf(after.run.result) == reactionsOf(whole)) return;
  // Some reactions never end, such as the elections that a removed server causes. These must have begun.
  longer.run_for = longer.run_for * 2;
  CHECK(reactionsOf(test::finished(longer).result) != reactionsOf(whole));
  CHECK(reactionsOf(after.run.result) != reactionsOf(before.run.result));
}

TEST_CASE("every action on a starter has its consequence inside the run", "[.actions]") {
  std::size_t turn = 0;
  for (const LibraryEntry& entry : library_entries()) {
    if (entry.name.find(test::test_part()) == std::string::npos) continue;
    const WatchedRun before(test::loaded(entry.name));
    for (const double share : {0.0, 0.5, 1.0})
      for (const Action& action : test::sample(before.actionsAt(share), 23, ++turn)) checkAction(before, action);
  }
}

TEST_CASE("a crash of the leader is followed by an election, at any moment and at other seeds") {
  const WatchedRun before(test::loaded("leader-election/first-election"));
  for (const double share : {0.5, 0.8, 0.95, 1.0})
    CHECK_THAT(before.headlineAfter(before.actionAt(share, "crash: leader of server")),
               Catch::Contains("becomes leader"));
  Scenario changed = before.with(before.actionAt(0.9, "crash: leader of server"));
  for (changed.seed = 2; changed.seed < 10; ++changed.seed)
    CHECK(std::ranges::any_of(test::finished(changed).result.story, [](const StoryLine& line) {
      return line.time.seconds() > 0.9 && line.text.starts_with("becomes leader");
    }));
}

TEST_CASE("an action that takes away the target of a later fault gives a text that runs") {
  for (const char* id : {"", "id: later, "}) {
    const std::string source = test::loaded("leader-election/first-election").source + "faults:\n  - { " + id +
                               "at: 510ms, crash: leader of server }\n";
    const WatchedRun before(load_scenario_text(scenario_text_as(source, "own.yaml"), {}).value());
    const WatchedRun after(before.with(before.actionAt(0.5, "crash: leader of server")));
    const Scenario saved =
        load_scenario_text(scenario_text_as(scenarioOfBranch(after.file.head()).value(), "own.yaml"), {}).value();
    CHECK(test::finished(saved).result.fingerprint == after.run.result.fingerprint);
  }
}

TEST_CASE("the headline says what an invited command did") {
  const WatchedRun shards(test::loaded("sharding/first-rebalance"));
  CHECK_THAT(shards.headlineAfter(shards.actionAt(1, "add-shard: shard-4")),
             Catch::Contains("33% of chunks have to move") && Catch::Contains("migrating 4 chunks"));
  const WatchedRun topic(test::loaded("publish-subscribe/first-fan-out"));
  CHECK_THAT(topic.headlineAfter(topic.actionAt(1, "start: billing-2")), Catch::Contains("messages processed"));
  const WatchedRun migration(test::loaded("strangler-fig/first-migration"));
  CHECK_THAT(migration.headlineAfter(migration.actionAt(0.5, "state: legacy")), Catch::Contains("After the rollback"));
}

TEST_CASE("a fault outlasts the time that its target's peers need to notice it") {
  const Scenario slow =
      test::loaded("leader-election/first-election", {"", {{"system.server.election_timeout", "2s..4s"}}});
  CHECK(reactionTime(slow, {"server-2"}) == Duration::seconds(4));
  CHECK(usualDuration(WatchedRun(slow).file, {"server"}) == Duration::seconds(8));
}

}  // namespace
}  // namespace orrery::view
