// The numbers are those of rolling_test.go and sync_test.go in Kubernetes' pkg/controller/deployment.
#include "run/supervisor/replica_sets.h"

#include <string>
#include <vector>

#include <catch2/catch.hpp>

#include "parts/deployment/deployment_settings.h"
#include "run/supervisor/replica_controller.h"

namespace orrery::supervisor {
namespace {

deployment::RolloutBounds bounds_for(int replicas, const std::string& surge, const std::string& unavailable) {
  return deployment::rollout_bounds(
      ParameterValues(deployment::settings(), {{"deployment.rolling_update.max_surge", surge},
                                               {"deployment.rolling_update.max_unavailable", unavailable}}),
      replicas);
}

TEST_CASE("a rollout rounds its surge up and its unavailability down, and can always take a step") {
  CHECK(bounds_for(10, "25%", "25%").total_max == 13);
  CHECK(bounds_for(10, "25%", "25%").available_min == 8);
  CHECK(bounds_for(3, "25%", "25%").available_min == 3);
  CHECK(bounds_for(100, "7%", "29%").total_max == 107);
  CHECK(bounds_for(100, "7%", "29%").available_min == 71);
  CHECK(bounds_for(3, "0", "10%").available_min == 2);
  CHECK(bounds_for(3, "0", "5").available_min == 0);
}

TEST_CASE("the new replica set grows as in Kubernetes") {
  struct Case {
    const char* surge;
    int old, current, expected;
  };
  for (const Case& one : {Case{"0", 10, 0, 0}, {"2", 10, 0, 2}, {"2", 5, 0, 7}, {"2", 10, 2, 2}, {"2", 2, 11, 10}}) {
    CAPTURE(one.surge, one.old, one.current);
    ReplicaSets plan{{{one.old, 0}, {one.current, 0}}, 1};
    CHECK(plan.resize_current(bounds_for(10, one.surge, "0")) == (one.expected != one.current));
    CHECK(plan.sets[1].size == one.expected);
  }
}

TEST_CASE("old replica sets shrink as in Kubernetes") {
  struct Case {
    const char* unavailable;
    ReplicaSet old;
    int current, expected;
  };
  for (const Case& one : {Case{"0", {10, 10}, 0, 9},
                          {"2", {10, 10}, 0, 8},
                          {"2", {10, 8}, 0, 8},
                          {"2", {10, 9}, 0, 8},
                          {"2", {8, 8}, 2, 8}}) {
    CAPTURE(one.unavailable, one.old.size, one.old.available);
    ReplicaSets plan{{one.old, {one.current, 0}}, 1};
    CHECK(plan.shrink_old(bounds_for(10, "0", one.unavailable)) == (one.expected != one.old.size));
    CHECK(plan.sets[0].size == one.expected);
  }
}

TEST_CASE("unavailable old instances are removed as in Kubernetes") {
  struct Case {
    int available, limit, expected;
  };
  for (const Case& one : {Case{8, 1, 1}, {8, 3, 2}, {8, 0, 0}, {10, 3, 0}}) {
    CAPTURE(one.available, one.limit);
    ReplicaSets plan{{{10, one.available}, {}}, 1};
    CHECK(plan.remove_unavailable_old(one.limit) == one.expected);
  }
}

TEST_CASE("available old instances are removed as in Kubernetes") {
  struct Case {
    const char* unavailable;
    ReplicaSet old;
    int removed;
  };
  for (const Case& one :
       {Case{"0", {10, 10}, 1}, {"2", {10, 10}, 2}, {"2", {10, 8}, 0}, {"2", {0, 0}, 0}, {"2", {10, 1}, 0}}) {
    CAPTURE(one.unavailable, one.old.size, one.old.available);
    ReplicaSets plan{{one.old, {}}, 1};
    plan.shrink_old(bounds_for(10, "0", one.unavailable));
    CHECK(one.old.available - plan.sets[0].available == one.removed);
  }
}

TEST_CASE("scaling during a rollout is proportional, as in Kubernetes") {
  struct Case {
    int before, after;
    std::vector<int> sizes, expected;  // the oldest first
    const char *surge_before = "0", *surge_after = "0";
  };
  const std::vector<Case> cases{{10, 12, {10}, {12}},
                                {10, 5, {10}, {5}},
                                {5, 10, {3, 2}, {6, 4}},
                                {5, 3, {3, 2}, {2, 1}},
                                {9, 4, {1, 8}, {0, 4}},
                                {7, 10, {2, 3, 2}, {3, 4, 3}},
                                {13, 8, {3, 8, 2}, {2, 5, 1}},
                                {3, 4, {1, 1, 1}, {1, 1, 2}},
                                {3, 2, {1, 1, 1}, {0, 1, 1}},
                                {4, 5, {2, 2, 0}, {2, 3, 0}},
                                {6, 0, {1, 2, 3}, {0, 0, 0}},
                                {0, 6, {0, 0, 0}, {0, 0, 6}},
                                {10, 20, {6, 6}, {11, 11}, "2", "2"},
                                {10, 50, {8, 5}, {34, 22}, "3", "6"},
                                {10, 14, {3, 7, 0}, {4, 10, 0}},
                                {2, 2, {1, 2}, {1, 2}, "1", "1"}};
  for (const Case& one : cases) {
    CAPTURE(one.before, one.after, one.sizes);
    ReplicaSets plan{{}, one.sizes.size() - 1};
    for (const int size : one.sizes) plan.sets.push_back({size, 0});
    plan.scale(bounds_for(one.before, one.surge_before, "1"), bounds_for(one.after, one.surge_after, "1"));
    for (std::size_t i = 0; i < one.expected.size(); ++i) CHECK(plan.sets[i].size == one.expected[i]);
  }
}

TEST_CASE("the instance that has proved the least is removed first") {
  const Instant later = Instant::at(Duration::seconds(5));
  const std::vector<Instance> order{{.phase = Phase::pending},
                                    {.phase = Phase::backing_off, .restarts = 3},
                                    {.phase = Phase::starting, .created = later},
                                    {.phase = Phase::not_ready},
                                    {.phase = Phase::ready, .readiness_changed = later},
                                    {.phase = Phase::ready, .restarts = 1},
                                    {.node = NodeId{1}, .phase = Phase::ready},
                                    {.node = NodeId{0}, .phase = Phase::ready}};
  for (std::size_t i = 0; i < order.size(); ++i)
    for (std::size_t j = 0; j < order.size(); ++j) CHECK(is_removed_before(order[i], order[j]) == (i < j));
}

}  // namespace
}  // namespace orrery::supervisor
