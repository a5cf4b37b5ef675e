// The rules of a replicated database, on fake contexts.
#include "parts/database/database.h"

#include <set>

#include <catch2/catch.hpp>

#include "parts/data/key_value.h"
#include "support/fake_network.h"
#include "support/store_call.h"

namespace orrery::test {

namespace {

using DatabaseTexts = std::initializer_list<std::pair<std::string_view, std::string_view>>;
constexpr NodeId kDatabaseClient{77};

// Server 0 begins as the primary. Messages and syncs take 1 ms, and a failover begins after 500 ms.
struct DatabaseGroup {
  explicit DatabaseGroup(std::size_t count, DatabaseTexts texts = {}, std::uint64_t seed = 1)
      : net(count, maker(texts), seed) {
    net.start_all();
    pass(200);
  }
  static FakeNetwork::Make maker(DatabaseTexts texts) {
    ParameterValues values(database::parameters(), texts);
    REQUIRE(values.set("failover.after", "500ms"));
    return [values](NodeId) { return std::make_unique<database::Database>(values); };
  }
  // Messages to and from the servers in `cut` are lost.
  void pass(std::int64_t milliseconds) {
    const Duration step = Duration::milliseconds(1);
    for (std::int64_t i = 0; i < milliseconds; ++i) {
      for (std::size_t n = net.flights.size(); n-- > 0;)
        if (cut.contains(index(net.flights[n].from)) != cut.contains(index(net.flights[n].to))) net.drop(n);
      net.run_until(net.run.now + step, step, step);
    }
  }
  OperationNumber send(std::size_t server, Operation operation) {
    ServiceCall call = store_call(kDatabaseClient, ++last, operation);
    call.from.number = last;
    call.origin.answered_to = 0;
    net.receive(server, kDatabaseClient, call);
    return last;
  }
  std::optional<Result> response(OperationNumber number) const {
    for (const FakeNetwork::Flight& flight : net.outside) {
      if (flight.payload.type().name != ServiceAnswer::name) continue;
      const auto& answer = *static_cast<const ServiceAnswer*>(flight.payload.data());
      if (answer.to.number == number) return answer.result;
    }
    return std::nullopt;
  }
  // `expired` stands for no response within 20 ms.
  Result call(std::size_t server, Operation operation) {
    const OperationNumber number = send(server, std::move(operation));
    pass(20);
    return response(number).value_or(Result(AnswerStatus::expired));
  }
  Result put(std::size_t server, std::int64_t value) { return call(server, {KeyValueStore::kPut, 1, value}); }
  Result get(std::size_t server, std::int64_t version = kAnyVersion) {
    return call(server, {KeyValueStore::kGet, 1, 0, version});
  }
  std::vector<std::size_t> primaries() {
    std::vector<std::size_t> found;
    for (std::size_t server = 0; server < net.size(); ++server)
      if (net[server].shows(kRoleField, database::kPrimary.name)) found.push_back(server);
    return found;
  }
  std::vector<Record> events(const DomainEvent& event) const {
    std::vector<Record> found;
    std::ranges::copy_if(net.run.records, std::back_inserter(found), [&](const Record& record) {
      return record.kind == RecordKind::event && record.name == event.id();
    });
    return found;
  }

  FakeNetwork net;
  std::set<std::size_t> cut;
  OperationNumber last = 0;
};

using Primaries = std::vector<std::size_t>;

}  // namespace

TEST_CASE("a standby redirects writes, and reads unless it may serve them") {
  DatabaseGroup plain(2);
  CHECK(plain.put(1, 5).redirect.node == NodeId{0});
  CHECK(plain.get(1).status == AnswerStatus::redirected);

  DatabaseGroup hot(2, {{"reads", "any"}, {"replay.delay", "200ms"}});
  REQUIRE(hot.put(0, 5).status == AnswerStatus::ok);
  CHECK(hot.get(1).version == 0);
  CHECK(hot.get(1, 1).status == AnswerStatus::redirected);
  hot.pass(200);
  CHECK(hot.get(1, 1).value == 5);
}

TEST_CASE("a synchronous commit waits for a standby, and reads do not see it meanwhile") {
  DatabaseGroup group(2, {{"commit", "synchronous"}, {"failover.mode", "manual"}});
  REQUIRE(group.put(0, 5).status == AnswerStatus::ok);
  group.net.crash(1);
  const OperationNumber write = group.send(0, {KeyValueStore::kPut, 1, 6});
  group.pass(300);
  CHECK_FALSE(group.response(write));
  CHECK(group.get(0).value == 5);
  group.net.restart(1);
  group.pass(200);
  CHECK(group.response(write));
  CHECK(group.get(0).value == 6);
}

TEST_CASE("with remote-apply, an acknowledged write is visible on the standby") {
  DatabaseGroup group(2, {{"commit", "remote-apply"}, {"reads", "any"}, {"replay.time", "100ms"}});
  const OperationNumber write = group.send(0, {KeyValueStore::kPut, 1, 6});
  group.pass(90);
  CHECK_FALSE(group.response(write));
  group.pass(20);
  CHECK(group.response(write));
  CHECK(group.get(1).value == 6);
}

TEST_CASE("after synchronous_timeout a primary commits alone, until a standby has caught up") {
  DatabaseGroup group(2, {{"commit", "synchronous"}, {"synchronous_timeout", "150ms"}});
  group.net.crash(1);
  CHECK(group.put(0, 5).status == AnswerStatus::expired);
  group.pass(250);
  CHECK(group.put(0, 6).status == AnswerStatus::ok);
  group.net.restart(1);
  group.pass(200);
  group.net.crash(1);
  CHECK(group.put(0, 7).status == AnswerStatus::expired);
}

TEST_CASE("the most advanced standby takes over, and the old primary discards what it alone has") {
  DatabaseGroup group(3, {{"reads", "any"}});
  group.cut = {1};
  group.put(0, 5);
  group.cut = {0};
  REQUIRE(group.put(0, 6).status == AnswerStatus::ok);
  group.pass(900);
  CHECK(group.primaries() == Primaries{2});
  group.cut = {};
  group.pass(300);
  REQUIRE(group.events(database::kRewound).size() == 1);
  CHECK(group.events(database::kRewound)[0].a == 1);
  for (const std::size_t server : {0u, 1u, 2u}) CHECK(group.get(server).value == 5);
}

TEST_CASE("a standby that alone is cut off deposes nobody") {
  DatabaseGroup group(3);
  group.cut = {2};
  group.pass(1500);
  group.cut = {};
  group.pass(300);
  CHECK(group.primaries() == Primaries{0});
  CHECK(group.events(database::kDemoted).empty());
}

TEST_CASE("with manual failover, only the admin command promotes a standby") {
  DatabaseGroup group(2, {{"failover.mode", "manual"}});
  group.net.crash(0);
  group.pass(1500);
  CHECK(group.primaries().empty());
  group.net.order(1, database::kPromote);
  group.pass(10);
  group.net.restart(0);
  CHECK(group.put(0, 5).status == AnswerStatus::redirected);
  CHECK(group.primaries() == Primaries{1});
}

TEST_CASE("the last survivor does not promote itself, but an operator can") {
  DatabaseGroup group(3);
  group.net.crash(0);
  group.net.crash(1);
  group.pass(1500);
  CHECK(group.primaries().empty());
  group.net.order(2, database::kPromote);
  group.pass(1500);
  CHECK(group.put(2, 5).status == AnswerStatus::ok);
}

TEST_CASE("a standby that knows that it is beyond failover.max_lag does not take over") {
  DatabaseGroup group(2, {{"failover.max_lag", "256B"}});
  group.cut = {1};
  for (std::int64_t value = 0; value < 3; ++value) group.put(0, value);
  group.cut = {};
  group.pass(110);
  group.net.crash(0);
  group.pass(1000);
  CHECK(group.primaries().empty());
}

TEST_CASE("a switchover hands over the whole log, or is aborted") {
  DatabaseGroup group(3);
  group.net.crash(2);
  group.net.order(0, database::kSwitchover, NodeId{2});
  CHECK(group.put(0, 4).status == AnswerStatus::redirected);
  group.pass(600);
  CHECK(group.events(database::kSwitchoverAborted).size() == 1);
  group.put(0, 5);
  group.net.order(0, database::kSwitchover);
  group.pass(30);
  CHECK(group.primaries() == Primaries{1});
  CHECK(group.get(1).value == 5);
}

TEST_CASE("a standby needs a base backup only if no slot has retained its log") {
  const bool has_slot = GENERATE(true, false);
  DatabaseGroup group(2, {{"log.keep", "512B"}, {"slots.standbys", has_slot ? "true" : "false"}, {"reads", "any"}});
  group.net.crash(1);
  for (std::int64_t value = 1; value <= 10; ++value) group.put(0, value);
  group.pass(100);
  CHECK(group.events(database::kLogMeasured).back().a == (has_slot ? 2560 : 512));
  CHECK(group.events(database::kLagMeasured).back().b == 10);
  group.net.restart(1);
  group.pass(200);
  CHECK(group.events(database::kBaseBackupSent).size() == (has_slot ? 0 : 1));
  CHECK(group.get(1).value == 10);
}

TEST_CASE("a primary that has lost its disk returns as a standby") {
  DatabaseGroup group(3, {{"commit", "synchronous"}});
  group.put(0, 5);
  group.net.crash(0);
  group.net.restart(0, false);
  group.pass(1200);
  REQUIRE(group.primaries().size() == 1);
  CHECK(group.primaries()[0] != 0);
  CHECK(group.get(group.primaries()[0]).value == 5);
  CHECK(group.events(database::kBaseBackupSent).size() == 1);
}

TEST_CASE("under random crashes and cuts, synchronous commits survive and the servers converge") {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    INFO("seed " << seed);
    const std::size_t count = 2 + seed % 4;
    DatabaseGroup group(count, {{"commit", "synchronous"}, {"reads", "any"}, {"log.keep", "1KiB"}}, seed);
    RandomStream random(seed, "test", "faults");
    const auto any = [&] {
      return static_cast<std::size_t>(random.between(0, std::ssize(group.net.run.everyone) - 1));
    };
    const auto reconnect = [&] {
      group.cut = {};
      for (std::size_t server = 0; server < count; ++server)
        for (const NodeId peer : group.net.run.everyone)
          if (group.net[server].is_up()) group.net[server].reset(peer);
    };
    std::int64_t acknowledged = 0;
    for (int step = 0; step < 25; ++step) {
      const std::size_t server = any();
      const std::int64_t action = random.between(0, 5);
      if (!group.net[server].is_up())
        group.net.restart(server);
      else if (action == 0)
        group.net.crash(server, static_cast<std::size_t>(random.between(0, 2)));
      else if (action == 1)
        group.cut.insert(server);
      else if (action == 2)
        group.net.order(server, database::kSwitchover);
      else
        reconnect();
      for (const std::size_t primary : group.primaries())
        if (const Result result = group.put(primary, step); result.status == AnswerStatus::ok) {
          CHECK(result.version > acknowledged);
          acknowledged = result.version;
        }
      group.pass(random.between(0, 400));
    }
    for (std::size_t server = 0; server < count; ++server)
      if (!group.net[server].is_up()) group.net.restart(server);
    reconnect();
    group.pass(2500);
    REQUIRE(group.primaries().size() == 1);
    CHECK(group.put(group.primaries()[0], 99).version > acknowledged);
    for (std::size_t server = 0; server < count; ++server) CHECK(group.get(server).value == 99);
  }
}

TEST_CASE("a replication slot resumes at its confirmed position, and reports what lies before its creation") {
  using Access = database::ReplicationSlots::Access;
  constexpr NodeId reader{7};
  database::ReplicationSlots slots;
  CHECK(slots.open(reader, 0, 50).confirmed == 0);
  slots.confirm(reader, 30);
  CHECK(slots.oldest() == 30);
  CHECK(slots.access(reader, 30) == Access::read);
  CHECK(slots.access(reader, 20) == Access::skip);
  CHECK(slots.access(reader, 0) == Access::gap);

  SECTION("a copied slot survives a promotion, within the new log") {
    slots.take_over(true, 25);
    CHECK(slots.open(reader, 0, 60).confirmed == 25);
  }
  SECTION("a dropped or invalidated slot begins again at the end") {
    if (GENERATE(true, false))
      slots.take_over(false, 50);
    else
      CHECK(slots.invalidate_before(31).size() == 1);
    CHECK_FALSE(slots.oldest());
    CHECK(slots.open(reader, 0, 60).confirmed == 60);
    CHECK(slots.access(reader, 30) == Access::gap);
    slots.begin_snapshot(reader);
    CHECK(slots.access(reader, 0) == Access::read);
    CHECK(slots.access(reader, 60) == Access::read);
    CHECK(slots.access(reader, 30) == Access::gap);
  }
}

}  // namespace orrery::test
