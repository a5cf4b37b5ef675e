#include <catch2/catch.hpp>

#include "engine/faults/make_fault.h"

namespace orrery::test {
namespace {

using namespace literals;

TEST_CASE("heal ends the named fault on the selected nodes, and no other") {
  FakeWorld world({{"server", 3}});
  const FaultyWorld faulty(
      world,
      {fault("down", "during 1s..3s", "crash", "server-1"), fault("cut", "at 1s", "partition", "server-1 <-> server-2"),
       fault("frozen", "at 1s", "pause", "server-3"), fault("first", "at 2s", "heal", "server-1", {{"fault", "down"}}),
       fault("rest", "at 4s", "heal", "server-2")});
  world.at(2500_ms, [&] {
    CHECK(world.is_up("server-1"));
    CHECK_FALSE(world.passes("server-1", "server-2"));
  });
  world.run();
  CHECK(world.passes("server-1", "server-2"));
  CHECK(world.is_paused("server-3"));
  CHECK(faulty.errors().empty());
}

TEST_CASE("a repeated fault that was healed strikes again") {
  FakeWorld world({{"server", 1}});
  const FaultyWorld faulty(
      world, {fault("flaps", "every 2s for 1s", "pause", "server-1"), fault("once", "at 2100ms", "heal", "server-1")});
  std::vector<bool> paused;
  for (const Duration time : {2050_ms, 2200_ms, 4200_ms})
    world.at(time, [&] { paused.push_back(world.is_paused("server-1")); });
  world.run();
  CHECK(paused == std::vector{true, false, true});
}

TEST_CASE("healing a fault that is not active is an error") {
  FakeWorld world({{"server", 1}});
  const FaultyWorld faulty(world, {fault("brief", "during 1s..2s", "pause", "server-1"),
                                   fault("late", "at 3s", "heal", "server-1", {{"fault", "brief"}})});
  world.run();
  REQUIRE(faulty.errors().size() == 1);
  CHECK_THAT(faulty.errors().front(), Catch::Contains("no fault 'brief' is active on server-1"));
}

}  // namespace
}  // namespace orrery::test
