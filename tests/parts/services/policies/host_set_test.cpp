#include "parts/calls/policies/host_set.h"

#include <malloc.h>

#include <string>
#include <vector>

#include <catch2/catch.hpp>

#include "base/core/random.h"
#include "parts/services/policies/hosts.h"

using namespace orrery;
using orrery::test::hosts;

namespace {

std::vector<std::size_t> eligible(const HostSet& set) {
  std::vector<std::size_t> all;
  for (const HostId host : set.eligible()) {
    CHECK(set.is_eligible(host));
    all.push_back(index(host));
  }
  return all;
}

}  // namespace

TEST_CASE("an ejected host and one that failed its health check get no calls") {
  HostSet set = hosts(4);
  set.eject(HostId{1});
  set.fail_health_check(HostId{2});
  CHECK(eligible(set) == std::vector<std::size_t>{0, 3});
  CHECK_FALSE(set.is_eligible(HostId{1}));
  CHECK_FALSE(set.is_eligible(HostId{2}));
  CHECK(set.health(HostId{1}) == HostHealth::ejected);
  CHECK(set.health(HostId{2}) == HostHealth::failed_health_check);
  CHECK(set.mode() == SetMode::normal);
  set.restore(HostId{1});
  set.pass_health_check(HostId{2});
  CHECK(eligible(set) == std::vector<std::size_t>{0, 1, 2, 3});
}

TEST_CASE("a host that is ejected and failed is healthy only when neither holds any more") {
  HostSet set = hosts(3);
  set.eject(HostId{0});
  set.fail_health_check(HostId{0});
  CHECK(set.health(HostId{0}) == HostHealth::failed_health_check);
  CHECK(set.is_ejected(HostId{0}));
  set.pass_health_check(HostId{0});
  CHECK(set.health(HostId{0}) == HostHealth::ejected);
  set.restore(HostId{0});
  CHECK(set.health(HostId{0}) == HostHealth::healthy);
}

TEST_CASE("below the panic threshold all hosts are called, at it only the healthy ones") {
  HostSet set = hosts(4);
  set.eject(HostId{0});
  set.fail_health_check(HostId{1});
  CHECK(set.mode() == SetMode::normal);
  CHECK(eligible(set) == std::vector<std::size_t>{2, 3});
  set.eject(HostId{2});
  CHECK(set.mode() == SetMode::panic);
  CHECK(eligible(set) == std::vector<std::size_t>{0, 1, 2, 3});
  set.restore(HostId{0});
  CHECK(set.mode() == SetMode::normal);
  CHECK(eligible(set) == std::vector<std::size_t>{0, 3});
}

TEST_CASE("with a panic threshold of 0 there is no panic, even where nobody is healthy") {
  HostSet set = hosts(2, 0);
  set.eject(HostId{0});
  set.eject(HostId{1});
  CHECK(set.mode() == SetMode::normal);
  CHECK(eligible(set).empty());
}

TEST_CASE("the threshold is exact: seven of ten healthy hosts are no panic at 70 %") {
  HostSet set = hosts(10, 0.7);
  for (const unsigned i : {0u, 1u, 2u}) set.eject(HostId{i});
  CHECK(set.mode() == SetMode::normal);
  set.eject(HostId{3});
  CHECK(set.mode() == SetMode::panic);
}

TEST_CASE("a removed host is gone for good, and counts neither as a host nor as an ejected one") {
  HostSet set = hosts(3);
  set.eject(HostId{0});
  CHECK(set.ejected_count() == 1);
  set.on_call_begin(HostId{0});
  set.remove(HostId{0});
  CHECK(set.ejected_count() == 0);
  CHECK(set.members().size() == 2);
  set.on_call_end(HostId{0});
  set.restore(HostId{0});
  CHECK_FALSE(set.is_member(HostId{0}));
  CHECK(eligible(set) == std::vector<std::size_t>{1, 2});
  CHECK(index(set.add("server-4")) == 3);
}

TEST_CASE("the instances of a group are what hosts added one by one would be") {
  const HostSet group(0.5, "server", 4, {3, 1, 2});
  HostSet one_by_one;
  for (const std::int64_t weight : {3, 1, 2, 2}) {
    const HostId host = one_by_one.add("server-" + std::to_string(one_by_one.members().size() + 1), weight);
    CHECK(group.name(host) == one_by_one.name(host));
    CHECK(group.weight(host) == one_by_one.weight(host));
  }
  CHECK(eligible(group) == eligible(one_by_one));
  CHECK_FALSE(group.is_unweighted());
  CHECK(HostSet(0.5, "server", 4, {}).is_unweighted());
}

TEST_CASE("the eligible hosts are those that nothing is wrong with, whatever was wrong before") {
  RandomStream random(1, 2);
  constexpr std::size_t kHosts = 40;
  HostSet set(0, "server", kHosts, {});
  std::vector<bool> is_ejected(kHosts), is_removed(kHosts);
  for (int step = 0; step < 2000; ++step) {
    const std::size_t any = random.below(kHosts);
    const auto host = static_cast<HostId>(any);
    is_ejected[any] = random.chance(0.5);
    is_ejected[any] ? set.eject(host) : set.restore(host);
    if (random.chance(0.01)) {
      set.remove(host);
      is_removed[any] = true;
    }
    std::vector<std::size_t> expected;
    for (std::size_t i = 0; i < kHosts; ++i)
      if (!is_ejected[i] && !is_removed[i]) expected.push_back(i);
    REQUIRE(eligible(set) == expected);
  }
}

TEST_CASE("healthy hosts that are not called take no memory") {
  const auto in_use = [] { return mallinfo2().uordblks; };
  const std::size_t before = in_use();
  const HostSet set(0.5, "server", 1'000'000, {});
  CHECK(in_use() - before < 1000);
}

TEST_CASE("the version changes with the hosts and their health, and with nothing else") {
  HostSet set = hosts(3);
  std::uint64_t last = set.version();
  const auto changed = [&] {
    const bool did = set.version() != last;
    last = set.version();
    return did;
  };
  set.on_call_begin(HostId{0});
  set.on_call_end(HostId{0});
  set.restore(HostId{0});
  CHECK_FALSE(changed());
  set.eject(HostId{0});
  CHECK(changed());
  set.eject(HostId{0});
  CHECK_FALSE(changed());
  set.add("server-4");
  CHECK(changed());
  set.remove(HostId{2});
  CHECK(changed());
}
