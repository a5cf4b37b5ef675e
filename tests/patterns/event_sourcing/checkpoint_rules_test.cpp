// KurrentDB's checkpoint rule, and waiting for event handlers, on a fake Context.
#include <catch2/catch.hpp>

#include "parts/data/accounts.h"
#include "patterns/event_sourcing/event_store.h"
#include "support/fake_context.h"
#include "support/instant.h"

namespace orrery::test {

namespace {

using namespace literals;

// A store with one subscription, whose command handler and event handler the test plays.
struct CheckpointRig {
  static constexpr NodeId kWriterNode{1}, kHandlerNode{2};

  explicit CheckpointRig(std::initializer_list<std::pair<std::string_view, std::string_view>> settings = {},
                         bool latest = false)
      : starts_at_latest(latest), store(run, NodeId{0}, [values = ParameterValues(EventStore::parameters, settings)] {
          return EventStore::make(values);
        }) {
    store.start();
    subscribe();
  }
  void subscribe() {
    store.receive(kHandlerNode, event_sourcing::Subscribe{index(kHandlerNode), 10'000, starts_at_latest, true});
    settle();
  }
  void append() {
    const StoredEvent event{.what = accounts::kDeposited, .key = 7, .value = 1, .effect = ++appended};
    store.receive(kWriterNode, event_sourcing::AppendEvents{{appended, 1}, 7, appended - 1, {event}});
    settle();
  }
  void acknowledge() {
    for (const auto& event : std::exchange(held, {}))
      store.receive(kHandlerNode, event_sourcing::EventAnswered{index(kHandlerNode), event.receipt, event.position});
  }
  void process(int events) {
    for (; events > 0; --events) {
      append();
      acknowledge();
      settle();
    }
  }
  void advance_to(Duration time) {
    while (store.next_timer() != nullptr && store.next_timer()->due <= at(time)) store.fire(store.next_timer()->id);
    settle();
    run.now = at(time);
  }
  std::size_t redelivered_after_crash() {
    store.crash();
    store.restart();
    held.clear();
    subscribe();
    return held.size();
  }
  void settle() {
    for (;; store.complete_sync()) {
      for (const auto& [to, event] : store.sent<event_sourcing::EventHandedOut>()) held.push_back(event);
      store.ctx.effects.clear();
      if (store.ctx.syncs_asked.empty()) return;
    }
  }

  bool starts_at_latest;
  FakeRun run{{"store", "writer", "handler"}};
  FakeNode store;
  std::int64_t appended = 0;
  std::vector<event_sourcing::EventHandedOut> held = {};
};

}  // namespace

TEST_CASE("a checkpoint needs both ten events and two seconds") {
  const auto [events, time, redelivered] = GENERATE(table<int, Duration, std::size_t>(
      {{9, 100_s, 9}, {10, 1999_ms, 10}, {10, 2_s, 0}, {999, 1_s, 999}, {1003, 1_s, 3}}));
  CheckpointRig rig({{"delivery.buffer", "1000"}}, false);
  rig.process(events);
  rig.advance_to(time);
  CHECK(rig.redelivered_after_crash() == redelivered);
}

TEST_CASE("a subscription that starts at the latest event skips nothing if the store crashes before a checkpoint") {
  CheckpointRig rig({}, true);
  rig.append();
  CHECK(rig.redelivered_after_crash() == 1);
}

TEST_CASE("a retried command waits until the event handlers have processed its stored events") {
  CheckpointRig rig;
  rig.append();
  rig.store.receive(CheckpointRig::kWriterNode, event_sourcing::AwaitHandlers{{2, 1}, 7, 1});
  CHECK(rig.store.sent<event_sourcing::EventsAppended>().empty());
  rig.acknowledge();
  CHECK(rig.store.sent<event_sourcing::EventsAppended>().size() == 1);
}

TEST_CASE("for random traffic, a crash redelivers what a millisecond-by-millisecond model of the rule predicts") {
  for (std::uint64_t seed = 1; seed <= 50; ++seed) {
    INFO("seed " << seed);
    RandomStream random(seed, 0);
    CheckpointRig rig({{"delivery.checkpoint_events", "8"},
                       {"delivery.checkpoint_min_events", "3"},
                       {"delivery.checkpoint_after", "10ms"}});
    const double rate = random.uniform();
    std::size_t unsaved = 0;
    std::int64_t saved_at = 0;
    for (std::int64_t now = 0; now < 100; ++now) {
      const auto apply_rule = [&] {
        if (unsaved < 8 && (unsaved < 3 || now - saved_at < 10)) return;
        unsaved = 0;
        saved_at = now;
      };
      rig.advance_to(1_ms * now);
      apply_rule();
      if (!random.chance(rate)) continue;
      rig.process(1);
      ++unsaved;
      apply_rule();
    }
    CHECK(rig.redelivered_after_crash() == unsaved);
  }
}

}  // namespace orrery::test
