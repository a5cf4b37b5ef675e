// Replica validity and CLUSTER FAILOVER on a fake network, and the rules of a client's topology refresh.
#include <catch2/catch.hpp>

#include "parts/kit/client_records.h"
#include "parts/sharding/sharding_events.h"
#include "patterns/sharding/redis/redis_shard.h"
#include "patterns/sharding/router.h"
#include "patterns/sharding/shard.h"
#include "support/fake_network.h"
#include "support/store_call.h"

namespace orrery::test {

using namespace sharding;

namespace {

// Nodes 0, 2 and 4 are masters, each followed by its replica. Node 0 has key 1. The node timeout is 1 s.
struct RedisCluster {
  static constexpr NodeId kDirectory{100}, kClient{101};

  explicit RedisCluster(std::string_view validity_factor = "10")
      : net(6, [values = ParameterValues(Shard::parameters, {{"directory", "directory"},
                                                             {"hand_over", "redis"},
                                                             {"replication_factor", "2"},
                                                             {"node_timeout", "1s"},
                                                             {"replica_validity_factor", validity_factor}})](NodeId) {
          return std::make_unique<RedisShard>(values);
        }) {
    for (std::size_t node = 0; node < 6; ++node) net[node].ctx.groups["directory"] = {kDirectory};
    net.start_all();
    for (std::size_t node = 0; node < 6; ++node) tell_map(node);
    wait(1);
  }
  void tell_map(std::size_t node) {
    const Keyspace keyspace{.pieces = 3, .is_ordered = true, .items = 3, .value_size = 1, .span = 3, .replicas = 2};
    auto map = std::make_shared<ShardMap>(3);
    for (std::uint32_t slot = 0; slot < 3; ++slot) map->assign(keyspace.piece(slot), NodeId{2 * slot}, 1);
    net.receive(node, kDirectory, MapTold{keyspace, 1, map});
  }
  void restart(std::size_t node) {
    net.restart(node);
    tell_map(node);
  }
  void wait(double seconds) {
    net.run_until(net.run.now + Duration::from_seconds(seconds), Duration::milliseconds(1), Duration::milliseconds(1));
  }
  void fail_over(std::size_t node, FailoverMode mode) {
    net[node].order(kClusterFailover, kNoNode, static_cast<std::int64_t>(mode));
    for (const Effect& effect : net[node].ctx.effects)
      if (const Sent* sent = std::get_if<Sent>(&effect))
        net.flights.push_back({net[node].ctx.self(), sent->to, sent->payload, net.run.now, kNoCause});
  }
  void call(std::size_t node, Name what, std::int64_t value = 0) {
    net.receive(node, kClient, store_call(kClient, ++operations, {what, 1, value}));
  }
  // Since it was last asked.
  std::vector<Result> responses() {
    std::vector<Result> results;
    for (const FakeNetwork::Flight& flight : std::exchange(net.outside, {}))
      if (flight.to == kClient) results.push_back(static_cast<const ServiceAnswer*>(flight.payload.data())->result);
    return results;
  }
  std::int64_t count(Name event) const {
    return std::ranges::count_if(net.run.records, [&](const Record& record) {
      return record.kind == RecordKind::event && record.name == event.id();
    });
  }

  FakeNetwork net;
  std::int64_t operations = 0;
};

}  // namespace

TEST_CASE(
    "a restarted Redis replica replaces its master only after a synchronisation, or with a validity factor of 0") {
  const auto promotions = [](std::string_view factor, double master_lives) {
    RedisCluster cluster(factor);
    cluster.net.crash(1);
    cluster.restart(1);
    if (master_lives > 0) cluster.wait(master_lives);
    cluster.net.crash(0);
    cluster.wait(8);
    CHECK(cluster.count(kPromotionBarred) == 1 - cluster.count(kPromoted));
    return cluster.count(kPromoted);
  };
  CHECK(promotions("10", 0) == 0);
  CHECK(promotions("10", 1) == 1);
  CHECK(promotions("0", 0) == 1);
}

TEST_CASE("a Redis replica stops standing for election when its data is too old") {
  const auto promotions = [](double without_majority) {
    RedisCluster cluster("2");
    cluster.net.crash(0);
    cluster.net.crash(2);
    cluster.net.crash(3);
    cluster.wait(without_majority);
    cluster.restart(2);
    cluster.wait(10);
    return cluster.count(kPromoted);
  };
  CHECK(promotions(5) == 1);
  CHECK(promotions(14) == 0);
}

TEST_CASE("in a planned failover the master serves reads, holds writes, and then redirects them") {
  RedisCluster cluster;
  cluster.fail_over(1, FailoverMode::planned);
  cluster.wait(0.0012);
  REQUIRE(cluster.count(kWritesPaused) == 1);
  cluster.call(0, client_history::kPut, 7);
  cluster.call(0, client_history::kGet);
  cluster.wait(0.001);
  CHECK(cluster.responses().size() == 1);
  cluster.wait(0.1);
  CHECK(cluster.count(kDemoted) == 1);
  CHECK(cluster.responses().at(0).redirect.node == NodeId{1});
}

TEST_CASE("a planned failover loses no acknowledged write, whenever it begins") {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    INFO("seed " << seed);
    RandomStream random(seed, "test", "writes");
    RedisCluster cluster;
    const std::int64_t begins = random.between(1, 20);
    for (std::int64_t value = 1; value <= 50; ++value) {
      if (value == begins) cluster.fail_over(1, FailoverMode::planned);
      cluster.call(0, client_history::kPut, value);
      cluster.wait(0.0001 * static_cast<double>(random.between(1, 10)));
    }
    cluster.wait(0.1);
    std::int64_t acknowledged = 0;
    for (const Result& result : cluster.responses()) acknowledged = std::max(acknowledged, result.version);
    cluster.call(1, client_history::kGet);
    cluster.wait(0.1);
    const Result read = cluster.responses().at(0);
    CHECK(read.status == AnswerStatus::ok);
    CHECK(read.version == acknowledged);
  }
}

TEST_CASE("a master resumes writes after 5 s if its replica does not take over") {
  RedisCluster cluster;
  cluster.fail_over(1, FailoverMode::planned);
  cluster.net.crash(1);
  cluster.wait(0.1);
  cluster.call(0, client_history::kPut, 7);
  cluster.wait(4.8);
  CHECK(cluster.responses().empty());
  cluster.wait(0.2);
  CHECK(cluster.responses().at(0).status == AnswerStatus::ok);
  CHECK(cluster.count(kFailoverTimedOut) == 1);
}

TEST_CASE("a planned failover needs the master, force needs a majority of masters, and takeover needs nobody") {
  const auto is_promoted = [](FailoverMode mode, bool has_majority) {
    RedisCluster cluster;
    cluster.net.crash(0);
    cluster.net.crash(1);
    if (!has_majority) cluster.net.crash(2);
    cluster.restart(1);
    cluster.fail_over(1, mode);
    cluster.wait(0.5);
    return cluster.count(kPromoted) == 1;
  };
  CHECK_FALSE(is_promoted(FailoverMode::planned, true));
  CHECK(is_promoted(FailoverMode::force, true));
  CHECK_FALSE(is_promoted(FailoverMode::force, false));
  CHECK(is_promoted(FailoverMode::takeover, false));
}

TEST_CASE(
    "a topology refresh needs one of its triggers, ignores them for its timeout, and never adopts an older view") {
  TopologyRefresh refresh(ParameterValues(ShardRouter::parameters, {{"topology_refresh.triggers", "moved failure"}}));
  const auto at = [](std::int64_t seconds) { return Instant::start() + Duration::seconds(seconds); };
  CHECK_FALSE(refresh.is_triggered(TopologyRefresh::kAsk, at(1)));
  CHECK(refresh.is_triggered(TopologyRefresh::kFailure, at(2)));
  CHECK_FALSE(refresh.is_triggered(TopologyRefresh::kMoved, at(31)));
  CHECK(refresh.is_triggered(TopologyRefresh::kMoved, at(32)));
  CHECK(refresh.accepts(4));
  CHECK_FALSE(refresh.accepts(3));
  CHECK(refresh.accepts(4));
}

}  // namespace orrery::test
