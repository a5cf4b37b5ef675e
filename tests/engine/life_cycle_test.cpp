// How processes end and start, what their peers notice, and what becomes of admin commands.
#include <algorithm>
#include <functional>
#include <set>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <catch2/catch.hpp>

#include "base/core/life_cycle.h"
#include "support/test_world.h"

namespace orrery::test {
namespace {

using namespace literals;
using Diary = std::vector<std::string>;

// A sends numbered notes at the given times, and B sends each one back. A hop takes 100 us.
class Echoes {
 public:
  explicit Echoes(const std::vector<Duration>& times, const TestWorld::Options& options = {}) : world(2, options) {
    world.node(0).started = [times](Context& ctx) {
      for (const Duration when : times) ctx.set_timer("send", when);
    };
    world.node(0).timer = [this](Context& ctx, TimerId) { ctx.send(kB, Note{++sent_}); };
    world.node(0).noted = [this](Context& ctx, NodeId, const Note& note) {
      write(ctx, fmt::format("echo {}", note.number));
    };
    world.node(0).reset = [this](Context& ctx, NodeId) { write(ctx, ctx.was_refused() ? "refused" : "reset"); };
    world.node(1).noted = [](Context& ctx, NodeId from, const Note& note) { ctx.send(from, note); };
  }
  void at(Duration when, void (WorldControl::*act)(NodeId), NodeId node = kB) {
    world.at(when, [act, node](WorldControl& control) { (control.*act)(node); });
  }
  void restart_at(Duration when) {
    world.at(when, [](WorldControl& control) { control.restart(kB, true); });
  }
  void stop_at(Duration when, Duration grace) {
    world.at(when, [grace](WorldControl& control) { control.shut_down(kB, grace); });
  }
  Diary run() {
    world.run(30_s);
    return diary_;
  }
  // When and how B's process ended.
  std::pair<Duration, life_cycle::End> end() const {
    const Record ended = world.keeper.of(RecordKind::crashed).at(0);
    return {ended.time.since_start(), static_cast<life_cycle::End>(ended.c)};
  }

  TestWorld world;

 private:
  void write(Context& ctx, const std::string& what) {
    diary_.push_back(fmt::format("{}us {}", ctx.clock().nanoseconds() / 1000, what));
  }
  Diary diary_;
  std::int64_t sent_ = 0;
};

LinkCondition severed() {
  LinkCondition condition;
  condition.cut = true;
  return condition;
}

}  // namespace

TEST_CASE("a crash is silent, and the restart resets the old connections") {
  Echoes echoes({1_ms, 20_ms, 60_ms});
  echoes.at(10_ms, &WorldControl::crash);
  echoes.restart_at(50_ms);
  CHECK(echoes.run() == Diary{"1200us echo 1", "50100us reset", "60200us echo 3"});
}

TEST_CASE("a node that never talked to the restarted one hears nothing of it") {
  Echoes echoes({60_ms});
  echoes.at(10_ms, &WorldControl::crash);
  echoes.restart_at(50_ms);
  CHECK(echoes.run() == Diary{"60200us echo 1"});
}

TEST_CASE("a kill resets connections at once, and new ones are refused until the restart") {
  Echoes echoes({1_ms, 20_ms, 60_ms});
  echoes.at(10_ms, &WorldControl::kill);
  echoes.restart_at(50_ms);
  CHECK(echoes.run() == Diary{"1200us echo 1", "10100us reset", "21100us refused", "60200us echo 3"});
  CHECK(echoes.end() == std::pair(10_ms, life_cycle::End::kill));
}

TEST_CASE("what a process sent before it was killed arrives before the reset") {
  Echoes echoes({1_ms});
  echoes.at(1150_us, &WorldControl::kill);
  CHECK(echoes.run() == Diary{"1200us echo 1", "1250us reset"});
}

TEST_CASE("a machine that crashes after a kill refuses nothing") {
  Echoes echoes({20_ms});
  echoes.at(5_ms, &WorldControl::kill);
  echoes.at(10_ms, &WorldControl::crash);
  CHECK(echoes.run().empty());
}

TEST_CASE("a reset does not cross a partition, and a lost one is repeated at the next message") {
  Echoes echoes({1_ms, 25_s, 26_s});
  ConditionId cut{};
  echoes.world.at(5_ms, [&](WorldControl& control) { cut = control.add_condition("cut", {kB}, {kA}, severed()); });
  echoes.at(10_ms, &WorldControl::kill);
  echoes.restart_at(50_ms);
  echoes.world.at(20_s, [&](WorldControl& control) { control.remove_condition(cut); });
  CHECK(echoes.run() == Diary{"1200us echo 1", "25000200us reset", "26000200us echo 3"});
}

TEST_CASE("a paused node learns of a refusal when it resumes, and what it sends before that is lost too") {
  Echoes echoes({20_ms, 20500_us, 70_ms});
  echoes.at(10_ms, &WorldControl::kill);
  echoes.at(20200_us, &WorldControl::pause, kA);
  echoes.restart_at(30_ms);
  echoes.at(60_ms, &WorldControl::resume, kA);
  CHECK(echoes.run() == Diary{"60000us refused", "70200us echo 3"});
}

TEST_CASE("under random faults a refused message never arrives, and no message is lost without a reset") {
  std::size_t refusals = 0;
  for (std::uint64_t seed = 1; seed <= 60; ++seed) {
    INFO("seed " << seed);
    TestWorld::Options options;
    options.stream = {2_ms, 8_ms, 20_ms};
    TestWorld world(2, options);
    std::int64_t sent = 0;
    std::set<std::int64_t> open, refused, arrived;
    world.node(0).started = [](Context& ctx) { ctx.set_timer("send", 0_ms); };
    world.node(0).timer = [&](Context& ctx, TimerId) {
      open.insert(++sent);
      ctx.send(kB, Note{sent});
      if (ctx.clock() < Instant::at(400_ms)) ctx.set_timer("send", 1_us * ctx.random("gap").between(10, 900));
    };
    world.node(0).reset = [&](Context& ctx, NodeId) {
      if (ctx.was_refused()) refused.merge(open);
      open.clear();
    };
    world.node(1).noted = [&](Context&, NodeId, const Note& note) { arrived.insert(note.number); };
    RandomStream random(seed, "test", "faults");
    for (int i = 0; i < 60; ++i) {
      const Duration begin = 1_us * random.between(1, 280'000);
      const Duration end = begin + 1_us * random.between(1, i % 10 == 0 ? 30'000 : 3'000);
      const std::uint64_t what = random.below(6);
      const NodeId one = random.chance(0.5) ? kA : kB;
      world.at(begin, [=](WorldControl& control) {
        const auto at_end = [&](std::function<void()> undo) { control.schedule(Instant::at(end), std::move(undo)); };
        if (what == 0) {
          const ConditionId cut = control.add_condition("cut", {one}, {kA, kB}, severed());
          return at_end([&control, cut] { control.remove_condition(cut); });
        }
        if (what == 1) {
          control.pause(one);
          return at_end([&control, one] { control.resume(one); });
        }
        what == 2 ? control.crash(kB) : control.kill(kB);
        at_end([&control] { control.restart(kB, true); });
      });
    }
    world.run(1_s);
    CHECK(std::none_of(refused.begin(), refused.end(), [&](std::int64_t note) { return arrived.contains(note); }));
    CHECK(std::includes(arrived.begin(), arrived.end(), open.begin(), open.end()));
    CHECK(arrived.contains(sent));
    refusals += refused.size();
  }
  CHECK(refusals > 100);
}

TEST_CASE("a stopping node exits after the handler that drains it") {
  Echoes echoes({1_ms, 20_ms});
  bool is_done = false;
  echoes.world.node(1).stopping = [](Context& ctx) { ctx.set_timer("work", 5_ms); };
  echoes.world.node(1).timer = [&](Context& ctx, TimerId) {
    is_done = ctx.is_stopping();
    ctx.send(kA, Note{9});
  };
  echoes.world.node(1).has_drained = [&] { return is_done; };
  echoes.stop_at(10_ms, 1_s);
  echoes.restart_at(100_ms);
  CHECK(echoes.run() == Diary{"1200us echo 1", "15100us echo 9", "15100us reset", "21100us refused"});
  CHECK(echoes.end() == std::pair(15_ms, life_cycle::End::stop));
  CHECK(echoes.world.keeper.of(RecordKind::crashed).size() == 1);
}

TEST_CASE("a node that does not drain is killed after the grace period, or at its restart") {
  const Duration restart = GENERATE(20_ms, 100_ms);
  Echoes echoes({});
  echoes.world.node(1).has_drained = [] { return false; };
  echoes.stop_at(10_ms, 40_ms);
  echoes.restart_at(restart);
  echoes.run();
  CHECK(echoes.end() == std::pair(std::min(restart, 50_ms), life_cycle::End::forced));
  CHECK(echoes.world.keeper.of(RecordKind::crashed).size() == 1);
  CHECK(echoes.world.world().is_up(kB));
}

TEST_CASE("a paused node begins to stop when it resumes") {
  Echoes echoes({});
  echoes.at(5_ms, &WorldControl::pause);
  echoes.stop_at(10_ms, 1_s);
  echoes.at(30_ms, &WorldControl::resume);
  echoes.run();
  CHECK(echoes.end() == std::pair(30_ms, life_cycle::End::stop));
}

TEST_CASE("a kill keeps the writes that were not synced") {
  Echoes echoes({});
  echoes.world.node(1).started = [](Context& ctx) {
    for (int i = 0; i < 50; ++i) ctx.storage().discard("log", static_cast<std::size_t>(i));
  };
  echoes.at(10_ms, &WorldControl::kill);
  echoes.run();
  CHECK(echoes.world.keeper.of(RecordKind::crashed).at(0).a == 50);
}

TEST_CASE("a node that starts late refuses connections until then") {
  TestWorld::Options options;
  options.late = {kB};
  Echoes echoes({1_ms, 60_ms}, options);
  echoes.restart_at(50_ms);
  CHECK(echoes.run() == Diary{"2100us refused", "60200us echo 2"});
  CHECK(echoes.world.keeper.of(RecordKind::started).at(1).time == Instant::at(50_ms));
  CHECK(echoes.world.keeper.of(RecordKind::restarted).empty());
}

TEST_CASE("a slowdown delays the messages of a node without a service time, in order, until it ends") {
  TestWorld::Options options;
  options.has_service_time = false;
  Echoes echoes({1_ms, 20_ms, 21_ms, 45_ms, 60_ms}, options);
  echoes.world.at(10_ms, [](WorldControl& control) { control.set_slowness(kB, Resource::service, 11); });
  echoes.world.at(50_ms, [](WorldControl& control) { control.set_slowness(kB, Resource::service, 1); });
  CHECK(echoes.run() == Diary{"1200us echo 1", "30200us echo 2", "31200us echo 3", "50100us echo 4", "60200us echo 5"});
}

TEST_CASE("admin commands wait, in order, for a node that is paused or down, and a rejection is recorded") {
  Echoes echoes({});
  std::vector<std::pair<std::int64_t, Duration>> heard;
  echoes.world.node(1).ordered = [&](Context& ctx, const Order& order) {
    heard.emplace_back(order.value, ctx.clock().since_start());
    if (order.value == 3) ctx.reject_order("it is not the leader");
  };
  const auto order_at = [&](Duration when, std::int64_t value) {
    echoes.world.at(when, [value](WorldControl& control) { control.order(kB, {"upgrade", kNoNode, value}); });
  };
  echoes.at(1_ms, &WorldControl::pause);
  order_at(2_ms, 1);
  echoes.at(3_ms, &WorldControl::resume);
  echoes.at(4_ms, &WorldControl::pause);
  order_at(5_ms, 2);
  echoes.at(6_ms, &WorldControl::crash);
  order_at(7_ms, 3);
  echoes.restart_at(8_ms);
  echoes.run();
  CHECK(heard == std::vector<std::pair<std::int64_t, Duration>>{{1, 3_ms}, {2, 8_ms}, {3, 8_ms}});
  const std::vector<Record> events = echoes.world.keeper.of(RecordKind::event);
  REQUIRE(events.size() == 4);
  CHECK(events[2].name == life_cycle::kCommandPostponed.id());
  CHECK(events[3].name == life_cycle::kCommandRejected.id());
}

}  // namespace orrery::test
