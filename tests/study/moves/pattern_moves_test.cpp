// The moves that add groups. Each system in patterns/ misses its goals until the move is made.
#include <catch2/catch.hpp>

#include "run/launch.h"
#include "run/outcome.h"
#include "run/run.h"
#include "study/moves/catalogue.h"
#include "support/locations.h"

namespace orrery::moves {

namespace {

Scenario harmed_system(const std::string& name, const Overrides& overrides = {}) {
  const auto scenario =
      load_scenario(ORRERY_SOURCE_DIR "/tests/study/moves/patterns/" + name + ".yaml", {{}, overrides});
  INFO((scenario ? "" : scenario.error().str()));
  REQUIRE(scenario);
  return *scenario;
}

std::vector<Offer> pattern_offers(const Scenario& scenario, std::string_view move) {
  std::vector<Offer> offers = offers_for(scenario, {});
  std::erase_if(offers, [&](const Offer& offer) { return offer.move->id != move; });
  return offers;
}

// `at` is a group, or the target of a call.
Scenario cured_system(const std::string& name, std::string_view move, const std::string& at) {
  const std::vector<Offer> offers = pattern_offers(harmed_system(name), move);
  const auto offer = std::ranges::find_if(
      offers, [&](const Offer& one) { return (one.target.empty() ? one.group : one.target) == at; });
  REQUIRE(offer != offers.end());
  return harmed_system(name, offer->overrides);
}

RunResult whole_run(const Scenario& scenario) {
  const auto result = launch([&] { return run_scenario(scenario, {}); });
  INFO((result ? "" : result.error().text));
  REQUIRE(result);
  return *result;
}

const Group& group_called(const Scenario& scenario, const std::string& name) {
  const auto group = std::ranges::find(scenario.groups, name, &Group::name);
  REQUIRE(group != scenario.groups.end());
  return *group;
}

}  // namespace

TEST_CASE("each move that adds groups cures its harm, and damages no data", "[slow]") {
  constexpr std::array<const char*, 3> kCures[] = {
      {"bad-instance", "ambassador", "api"},    {"busy-reads", "cache", "db"},
      {"busy-reads", "read-model", "db"},       {"busy-writes", "shards", "db"},
      {"busy-writes-standby", "shards", "db"},  {"few-shards", "shards", "db"},
      {"slow-mail", "topic", "mail"},           {"poison", "dead-letters", "biller"},
      {"job-twice", "leader-election", "job"},  {"job-down", "leader-election", "job"},
      {"job-paused", "leader-election", "job"}, {"dual-write", "outbox", "shop"},
      {"big-bang", "canary", "rollout"}};
  for (const auto& [name, move, at] : kCures) {
    INFO(move << " in " << name);
    CHECK(verdict_of(whole_run(harmed_system(name))) == Verdict::failed);
    const Scenario cured = cured_system(name, move, at);
    const RunResult result = whole_run(cured);
    CHECK(verdict_of(result) == Verdict::held);
    CHECK(run_outcome(cured, result)[Cost::damaged] == 0);
  }
}

TEST_CASE("a topic is not offered for a payment, a stored result or an optional lookup") {
  const std::vector<Offer> offers = pattern_offers(harmed_system("slow-mail"), "topic");
  REQUIRE(offers.size() == 1);
  CHECK(offers.front().target == "mail");
}

TEST_CASE("a topic is not offered for a service that only gathers an answer") {
  const Overrides gathering{{"system.mail", "{ kind: service, calls: { adverts: {} } }"}};
  CHECK(pattern_offers(harmed_system("slow-mail", gathering), "topic").empty());
}

TEST_CASE("views and shards have the costs, the zones and the faults of the store") {
  const Scenario viewed = cured_system("busy-reads", "read-model", "db");
  CHECK(group_called(viewed, "db-view").values.text("service_time") == "20ms");
  CHECK(group_called(viewed, "db-view").on == std::vector<std::string>{"us-east"});
  const Scenario sharded = cured_system("busy-writes", "shards", "db");
  CHECK(group_called(sharded, "db").kind->name == "shard");
  CHECK(group_called(sharded, "db").values.text("service_time") == "10ms");
  const Scenario copied = cured_system("busy-writes-standby", "shards", "db");
  CHECK(group_called(copied, "db2").count == 2);
  CHECK(copied.faults.size() == group_called(copied, "db-router").values.calls().size());
}

TEST_CASE("a new hop finds the leader, and does not multiply the default retries") {
  const Scenario cached = cured_system("busy-reads", "cache", "db");
  const ParameterValues& onward = group_called(cached, "db-cache").values.calls().front().policies;
  CHECK(onward.text("balance") == "leader");
  CHECK(!onward.has("retry"));
  CHECK(group_called(cached, "api").values.calls().front().policies.has("retry"));
  CHECK(pattern_offers(cached, "cache").empty());
}

TEST_CASE("an ambassador keeps the call's own rule for failing hosts") {
  const Scenario scenario = harmed_system("bad-instance", {{"system.web.calls.api.max_fails", "2"}});
  const Scenario proxied = harmed_system("bad-instance", pattern_offers(scenario, "ambassador").at(1).overrides);
  CHECK(group_called(proxied, "api-proxy").values.calls().front().policies.integer("max_fails") == 2);
}

TEST_CASE("a store is not divided while a migration compares its data") {
  Overrides migrating{{"system.db", "{ kind: database, workers: 1, disk: { sync: 5ms } }"},
                      {"system.legacy.calls", "{ db: { timeout: 1s } }"},
                      {"system.rewrite.data", "key-value"},
                      {"system.user.mix", "{ put: 100% }"}};
  CHECK(!pattern_offers(harmed_system("big-bang", migrating), "shards").empty());
  migrating.emplace_back("system.checker", "{ kind: reconciler }");
  CHECK(pattern_offers(harmed_system("big-bang", migrating), "shards").empty());
}

TEST_CASE("no detour escapes a fault between the two ends of a call") {
  CHECK(pattern_offers(harmed_system("busy-reads", {{"faults.cut", "{ at: 1s, partition: web-1 <-> db }"}}), "cache")
            .empty());
}

TEST_CASE("an outbox is not offered if its relay would publish further writes") {
  const Overrides writer{{"system.admin", "{ kind: client, mix: { put: 100% }, calls: { db: {} } }"}};
  CHECK(pattern_offers(harmed_system("dual-write", writer), "outbox").empty());
}

}  // namespace orrery::moves
