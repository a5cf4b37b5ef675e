#include <catch2/catch.hpp>

#include "parts/pubsub/kafka/group_coordinator.h"

using namespace orrery;
using namespace orrery::pubsub;
using Answer = GroupCoordinator::Answer;

namespace {

constexpr Instant after(std::int64_t milliseconds) { return Instant::at(Duration::milliseconds(milliseconds)); }

const std::map<TopicId, std::int32_t> kSixPartitions{{0, 6}};

GroupCoordinator::Settings quick(Assignor assignor = Assignor::range) {
  return {assignor, Duration::milliseconds(1000), Duration::milliseconds(5000), Duration::milliseconds(100)};
}
GroupMember subscriber(std::optional<std::int64_t> instance = {}) { return {.topics = {0}, .instance = instance}; }
GroupMember of_generation(std::int32_t number) { return {.topics = {0}, .instance = {}, .generation = number}; }

// Members 1 and 2, in generation 1 from 100 ms on.
GroupCoordinator group_of_two(bool is_static = false) {
  GroupCoordinator group(quick());
  for (const MemberId id : {1, 2}) group.join(id, subscriber(is_static ? std::optional(id) : std::nullopt), after(0));
  REQUIRE(group.settle(after(100), kSixPartitions));
  return group;
}

}  // namespace

TEST_CASE("a new group waits for further members, and then shares the partitions out once") {
  GroupCoordinator group(quick());
  group.join(1, subscriber(), after(0));
  CHECK(group.due() == after(100));
  CHECK_FALSE(group.settle(after(50), kSixPartitions));
  group.join(2, subscriber(), after(60));
  const auto generation = group.settle(after(100), kSixPartitions);
  REQUIRE(generation);
  CHECK(generation->number == 1);
  CHECK(generation->assignment.at(1).size() == 3);
}

TEST_CASE("a rebalance waits for the member that comes last, as long as members may work on a batch") {
  GroupCoordinator group = group_of_two();
  group.join(3, subscriber(), after(200));
  CHECK(group.heartbeat(1, 1, after(300)) == Answer::rebalancing);
  group.join(1, of_generation(1), after(300));
  for (const std::int64_t time : {1000, 1900, 2800}) {
    CHECK(group.heartbeat(2, 1, after(time)) == Answer::rebalancing);
    CHECK_FALSE(group.settle(after(time), kSixPartitions));
  }
  CHECK(group.may_commit(2, 1) == Answer::ok);
  group.join(2, of_generation(1), after(3000));
  CHECK(group.settle(after(3000), kSixPartitions)->number == 2);
  CHECK(group.may_commit(2, 1) == Answer::illegal_generation);
}

TEST_CASE("a member that is silent for its session loses its partitions, and its late commit is refused") {
  GroupCoordinator group = group_of_two();
  CHECK(group.heartbeat(1, 1, after(900)) == Answer::ok);
  CHECK_FALSE(group.settle(after(1100), kSixPartitions));
  CHECK(group.take_evicted() == std::vector<MemberId>{2});
  CHECK(group.may_commit(2, 1) == Answer::unknown_member);
  group.join(1, of_generation(1), after(1200));
  CHECK(group.settle(after(1200), kSixPartitions)->assignment.at(1).size() == 6);
}

TEST_CASE("a repeated join is answered with the generation that it has led to") {
  GroupCoordinator group = group_of_two();
  CHECK(group.join(1, subscriber(), after(101)).value().number == 1);
  CHECK_FALSE(group.is_gathering());
}

TEST_CASE("a coordinator that has lost its log goes on above the generation of its members") {
  GroupCoordinator group(quick());
  group.join(1, of_generation(7), after(0));
  CHECK(group.may_commit(1, 0) == Answer::unknown_member);
  CHECK(group.settle(after(100), kSixPartitions).value().number == 8);
}

TEST_CASE("a static member that comes back has its partitions at once, and fences its former life") {
  GroupCoordinator group = group_of_two(true);
  const auto generation = group.join(7, subscriber(2), after(500));
  REQUIRE(generation);
  CHECK(generation->number == 1);
  CHECK(generation->assignment.at(7).size() == 3);
  CHECK(group.heartbeat(2, 1, after(600)) == Answer::unknown_member);
}
