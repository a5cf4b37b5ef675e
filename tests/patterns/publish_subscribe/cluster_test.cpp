// What a controller of brokers and the leader of a partition decide.
#include <catch2/catch.hpp>

#include "patterns/publish_subscribe/kafka/cluster.h"
#include "patterns/publish_subscribe/kafka/replica.h"

using namespace orrery;
using namespace orrery::pubsub;

namespace {

constexpr Instant at(std::int64_t milliseconds) { return Instant::at(Duration::milliseconds(milliseconds)); }

constexpr Cluster::Settings kThree{3, 2, 3, Duration::milliseconds(1000), false};

Cluster three_alive(Cluster::Settings settings = kThree) {
  Cluster cluster(settings);
  for (BrokerPlace broker = 0; broker < 3; ++broker) cluster.begin(broker, {at(0)}, at(0));
  return cluster;
}

// Broker 2 has left the in-sync set first. Brokers 1 and 0 have left it while it was too small to commit.
Cluster stopped_in_turn() {
  Cluster::Settings settings = kThree;
  settings.in_sync_min = 2;
  Cluster cluster = three_alive(settings);
  for (const BrokerPlace broker : {2, 1, 0}) cluster.shut_down(broker);
  return cluster;
}

MessageBatch one_message() { return {}; }

}  // namespace

TEST_CASE("each partition begins with its preferred leader and all of its copies in sync") {
  const Cluster cluster = three_alive();
  CHECK(cluster.leadership(0) == Leadership{0, 1, BrokerSet(0b111)});
  CHECK(Leadership::unpacked(cluster.leadership(1).packed()) == cluster.leadership(1));
}

TEST_CASE("a broker that is silent for its session leads nothing, and the next copy in sync does, in a later epoch") {
  Cluster cluster = three_alive();
  for (const std::int64_t time : {500, 1000, 1500})
    for (const BrokerPlace broker : {1, 2}) cluster.beat(broker, at(time));
  CHECK(cluster.leadership(0) == Leadership{1, 2, BrokerSet(0b110)});
}

TEST_CASE("a partition waits for its last in-sync replica, or loses messages in an unclean election") {
  Cluster::Settings settings = kThree;
  const auto crash_one_by_one = [&] {
    Cluster cluster = three_alive(settings);
    cluster.set_in_sync(0, 1, cluster.partition_epoch(0), BrokerSet(0b001));
    for (const std::int64_t time : {600, 1200})
      for (const BrokerPlace broker : {1, 2}) cluster.beat(broker, at(time));
    return cluster;
  };
  Cluster clean = crash_one_by_one();
  CHECK(clean.leadership(0) == Leadership{kNobody, 1, {}});
  clean.begin(0, {at(1300)}, at(1300));
  CHECK(clean.leadership(0) == Leadership{0, 2, BrokerSet(0b001)});

  settings.allows_unclean = true;
  CHECK(crash_one_by_one().leadership(0) == Leadership{1, 2, BrokerSet(0b010)});
}

TEST_CASE("a restarted broker cannot register until its old session has ended, or was shut down") {
  Cluster cluster = three_alive();
  CHECK(cluster.begin(0, {at(0)}, at(100)));  // the same process repeats its request
  CHECK_FALSE(cluster.begin(0, {at(200)}, at(1100)));
  CHECK(cluster.leadership(0).leader == 0);
  CHECK(cluster.begin(0, {at(200)}, at(1101)));
  cluster.shut_down(0);
  CHECK_FALSE(cluster.begin(0, {at(0)}, at(1102)));
  CHECK(cluster.begin(0, {at(1103)}, at(1103)));
}

TEST_CASE("an eligible leader replica is elected only after a clean shutdown") {
  Cluster cluster = stopped_in_turn();
  cluster.begin(2, {at(10), at(0)}, at(10));
  CHECK(cluster.leadership(0).leader == kNobody);
  SECTION("clean") {
    cluster.begin(1, {at(20), at(0)}, at(20));
    CHECK(cluster.leadership(0) == Leadership{1, 2, BrokerSet(0b010)});
  }
  SECTION("unclean") {
    cluster.begin(1, {at(20)}, at(20));
    CHECK(cluster.leadership(0).leader == kNobody);
  }
}

TEST_CASE("after a crash, the last leader is elected only if no eligible replica remains") {
  Cluster cluster = stopped_in_turn();
  cluster.begin(0, {at(10)}, at(10));
  CHECK(cluster.leadership(0).leader == kNobody);
  const bool is_clean = GENERATE(true, false);
  cluster.begin(1, {at(20), is_clean ? std::optional(at(0)) : std::nullopt}, at(20));
  CHECK(cluster.leadership(0).leader == (is_clean ? 1 : 0));
}

TEST_CASE("sessions expire in the order of their last heartbeats") {
  Cluster cluster = three_alive();
  for (const BrokerPlace broker : {0, 1}) cluster.beat(broker, at(500));
  cluster.begin(1, {at(5000)}, at(5000));
  CHECK(cluster.leadership(0).leader == 1);
}

TEST_CASE("a leader of a former epoch does not decide who is in sync") {
  Cluster cluster = three_alive();
  cluster.shut_down(0);
  REQUIRE(cluster.leadership(0).epoch == 2);
  CHECK_FALSE(cluster.set_in_sync(0, 1, cluster.partition_epoch(0), BrokerSet(0b001)));
  CHECK(cluster.set_in_sync(0, 2, cluster.partition_epoch(0), BrokerSet(0b010)));
}

TEST_CASE("a message is committed when every copy in sync has it, those included that are about to be") {
  Replica leader(0, 3, 1);
  leader.adopt({0, 1, BrokerSet(0b011)}, at(0));
  leader.log().append(one_message(), 1, at(0));
  CHECK_FALSE(leader.advance());
  CHECK_FALSE(leader.on_fetch(2, 0, at(1)));
  CHECK(leader.on_fetch(1, 1, at(2)));
  CHECK(leader.log().high_watermark() == 1);

  CHECK(leader.on_fetch(2, 1, at(3)) == false);
  CHECK(leader.wanted_in_sync(at(3), Duration::seconds(30)) == BrokerSet(0b111));
  leader.log().append(one_message(), 1, at(4));
  CHECK_FALSE(leader.on_fetch(1, 2, at(5)));
  CHECK(leader.on_fetch(2, 2, at(5)));
}

TEST_CASE("a copy that is behind for too long is to leave the set in sync, one that has all is not, however silent") {
  Replica leader(0, 3, 1);
  leader.adopt({0, 1, BrokerSet(0b111)}, at(0));
  leader.on_fetch(1, 0, at(0));
  leader.on_fetch(2, 0, at(0));
  CHECK_FALSE(leader.wanted_in_sync(at(60'000), Duration::seconds(30)));
  leader.log().append(one_message(), 1, at(60'000));
  leader.on_fetch(1, 1, at(60'001));
  CHECK(leader.wanted_in_sync(at(60'002), Duration::seconds(30)) == BrokerSet(0b011));
}

TEST_CASE("a delayed request cannot change the in-sync set after a later one, even if that changed nothing") {
  Cluster cluster = three_alive();
  REQUIRE(cluster.set_in_sync(0, 1, cluster.partition_epoch(0), BrokerSet(0b011)));
  const std::int64_t known = cluster.partition_epoch(0);
  CHECK(cluster.set_in_sync(0, 1, known, BrokerSet(0b011)));
  CHECK_FALSE(cluster.set_in_sync(0, 1, known, BrokerSet(0b111)));
  CHECK(cluster.leadership(0).in_sync == BrokerSet(0b011));
}

TEST_CASE("a proposed follower holds back the high watermark until a later partition epoch leaves it out") {
  Replica leader(0, 2, 1);
  leader.accept_epochs(1, 5);
  leader.adopt({0, 1, BrokerSet(0b01)}, at(0));
  leader.on_fetch(1, 0, at(1));
  REQUIRE(leader.wanted_in_sync(at(1), Duration::seconds(30)) == BrokerSet(0b11));
  leader.log().append(one_message(), 1, at(2));
  leader.end_request();
  CHECK_FALSE(leader.accept_epochs(1, 4));
  CHECK(leader.accept_epochs(1, 5));
  CHECK_FALSE(leader.advance());
  CHECK(leader.wanted_in_sync(at(3), Duration::seconds(30)) == BrokerSet(0b11));
  CHECK(leader.accept_epochs(1, 6));
  CHECK(leader.advance());
}
