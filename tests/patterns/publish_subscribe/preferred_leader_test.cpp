// Preferred leader election in the controller's state machine.
#include <catch2/catch.hpp>

#include "base/core/random.h"
#include "patterns/publish_subscribe/kafka/cluster.h"

namespace orrery::test {

namespace {

// Three brokers that send a heartbeat every second, with one partition for each.
struct ElectionRig {
  explicit ElectionRig(Duration imbalance_check)
      : cluster({.brokers = 3, .partitions = 3, .session = Duration::seconds(3), .imbalance_check = imbalance_check}) {
    run_for(1);
  }
  void run_for(int seconds) {
    for (; seconds > 0; --seconds) {
      now += Duration::seconds(1);
      for (pubsub::BrokerPlace broker = 0; broker < 3; ++broker)
        if (running.contains(broker)) cluster.beat(broker, now);
    }
  }
  void catch_up() {
    for (std::int32_t n = pubsub::kCoordination; n < 3; ++n)
      cluster.set_in_sync(n, cluster.leadership(n).epoch, cluster.partition_epoch(n), running);
  }
  void restart(pubsub::BrokerPlace broker) {
    cluster.shut_down(broker);
    run_for(1);
  }

  pubsub::Cluster cluster;
  pubsub::BrokerSet running{0b111};
  Instant now = {};
};

}  // namespace

TEST_CASE("a restarted broker regains its partition one check interval after it lost it") {
  ElectionRig rig(Duration::seconds(300));
  rig.restart(0);
  rig.catch_up();
  rig.run_for(299);
  CHECK(rig.cluster.leadership(0) == pubsub::Leadership{1, 2, rig.running});
  rig.run_for(1);
  CHECK(rig.cluster.leadership(0) == pubsub::Leadership{0, 3, rig.running});
  CHECK(rig.cluster.leadership(1).epoch == 1);
}

TEST_CASE("a preferred replica that is not in sync waits for a later check") {
  ElectionRig rig(Duration::seconds(10));
  rig.restart(0);
  rig.run_for(15);
  CHECK_FALSE(rig.cluster.elect_preferred());
  rig.catch_up();
  CHECK(rig.cluster.leadership(0).leader == 1);
  rig.run_for(5);
  CHECK(rig.cluster.leadership(0).leader == 0);
}

TEST_CASE("without automatic rebalancing, only the admin command restores preferred leaders") {
  ElectionRig rig(Duration::max());
  rig.restart(0);
  rig.catch_up();
  rig.run_for(1000);
  CHECK(rig.cluster.leadership(0).leader == 1);
  CHECK(rig.cluster.elect_preferred());
  CHECK(rig.cluster.leadership(0).leader == 0);
  CHECK_FALSE(rig.cluster.elect_preferred());
}

TEST_CASE(
    "after random failures only replicas with all commits have led, and leadership comes to rest at the preferred "
    "ones") {
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    INFO("seed " << seed);
    RandomStream random(seed, 0);
    ElectionRig rig(Duration::seconds(5));
    pubsub::BrokerSet complete = rig.running;  // the latest in-sync set that was not empty
    for (int step = 0; step < 50; ++step) {
      if (random.chance(0.3)) rig.running = pubsub::BrokerSet(static_cast<std::uint16_t>(1 + random.below(7)));
      if (random.chance(0.3)) rig.catch_up();
      const pubsub::Leadership before = rig.cluster.leadership(0);
      if (!before.in_sync.is_empty()) complete = before.in_sync;
      if (random.chance(0.1)) rig.cluster.shut_down(static_cast<pubsub::BrokerPlace>(random.below(3)));
      if (random.chance(0.1)) rig.cluster.elect_preferred();
      rig.run_for(1);
      const pubsub::Leadership after = rig.cluster.leadership(0);
      if (after.leader != before.leader && after.leader != pubsub::kNobody)
        REQUIRE((complete.contains(after.leader) && after.epoch > before.epoch));
    }
    rig.running = pubsub::BrokerSet(0b111);
    rig.run_for(1);
    rig.catch_up();
    rig.run_for(6);
    for (std::int32_t n = 0; n < 3; ++n) CHECK(rig.cluster.leadership(n).leader == n);
    const std::int64_t version = rig.cluster.version();
    rig.run_for(20);
    CHECK(rig.cluster.version() == version);
  }
}

}  // namespace orrery::test
