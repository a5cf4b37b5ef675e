#include "run/ledger/key_history.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <random>
#include <set>
#include <vector>

#include <catch2/catch.hpp>

namespace orrery::ledger {
namespace {

Write write_of(OperationNumber operation, std::int64_t invoked = 0, std::int64_t acknowledged = 1) {
  return {.operation = operation,
          .invoked = Instant::nanoseconds(invoked),
          .acknowledged = Instant::nanoseconds(acknowledged)};
}

template <class History>
std::int64_t count_missing(const History& history, Holding wanted) {
  std::int64_t total = 0;
  history.for_each_missing([&](const Write&, std::int64_t count, Holding holding) {
    if (holding == wanted) total += count;
  });
  return total;
}

TEST_CASE("a key's history counts the writes that rollbacks have dropped, also after folding") {
  struct Logged {
    OperationNumber operation;
    Lineage lineage;
  };
  for (std::uint32_t seed = 1; seed <= 300; ++seed) {
    std::mt19937 random(seed);
    KeyHistory history;
    std::vector<Logged> log;
    std::set<OperationNumber> acknowledged;
    for (OperationNumber operation = 1; operation <= 400; ++operation) {
      if (random() % 150 == 0) log.resize(random() % 4 == 0 ? 0 : log.size() - (random() % (log.size() + 1)));
      log.push_back({operation, next_lineage(log.empty() ? 0 : log.back().lineage, operation)});
      const auto place = history.add(log.back().lineage, {.operation = operation}, true);
      REQUIRE(place);
      // A replica replays some earlier write.
      const Logged& replayed = log[random() % log.size()];
      REQUIRE_FALSE(history.add(replayed.lineage, {.operation = replayed.operation}, false));
      if (random() % 10 == 0) continue;
      history.acknowledge(place.value_or(KeyHistory::Place()), write_of(operation));
      acknowledged.insert(operation);
    }
    history.hold(log.back().lineage, Holding::kept);
    for (const Logged& kept : log) acknowledged.erase(kept.operation);
    INFO("seed " << seed);
    CHECK(count_missing(history, Holding::lost) == std::ssize(acknowledged));
    CHECK(count_missing(history, Holding::pending) == 0);
  }
}

TEST_CASE("a leaderless store keeps a write if it holds any of its attempts") {
  for (const std::int64_t held : {100, 300}) {
    StampHistory history;
    history.add(100, write_of(1, 0, 1), false);
    history.add(50, write_of(2, 2, 3), false, {300});
    history.hold(held);
    history.end_audit();
    std::int64_t shadowed = 0;
    history.for_each_shadowed([&](const Write&, std::int64_t count, Holding) { shadowed += count; });
    CHECK(shadowed == (held == 300 ? 0 : 1));
    CHECK(count_missing(history, Holding::lost) == 0);
  }
}

TEST_CASE("a write that is retried on a new primary is kept") {
  KeyHistory history;
  const Lineage first = next_lineage(0, 1);
  const Lineage second = next_lineage(first, 2);
  const Lineage retried = next_lineage(0, 2);
  history.acknowledge(history.add(first, write_of(1), true).value_or(KeyHistory::Place()), write_of(1));
  history.acknowledge(history.add(second, write_of(2), true).value_or(KeyHistory::Place()), write_of(2));
  history.add(retried, {.operation = 2}, true);
  history.hold(retried, Holding::kept);
  CHECK(count_missing(history, Holding::lost) == 1);
  history.hold(second, Holding::pending);
  CHECK(count_missing(history, Holding::lost) == 0);
  CHECK(count_missing(history, Holding::pending) == 1);
}

TEST_CASE("a later timestamp shadows a write only if its own write had ended before") {
  StampHistory history;
  history.add(500, write_of(1, 10, 20), false);
  history.add(100, write_of(2, 15, 30), false);
  history.add(200, write_of(3, 25, 35), false);
  history.hold(500);
  history.end_audit();
  std::vector<OperationNumber> shadowed;
  history.for_each_shadowed([&](const Write& write, std::int64_t, Holding) { shadowed.push_back(write.operation); });
  CHECK(shadowed == std::vector<OperationNumber>{3});
  CHECK(count_missing(history, Holding::lost) == 0);
}

TEST_CASE("a timestamped write that an audit misses stays lost when the key is written again") {
  StampHistory history;
  for (std::int64_t n = 1; n <= 200; ++n) history.add(n, write_of(n, n * 10, (n * 10) + 1), false);
  history.hold(195);
  history.end_audit();
  history.add(300, write_of(300, 3000, 3001), false);
  history.hold(300);
  history.end_audit();
  CHECK(count_missing(history, Holding::lost) == 5);
  history.end_audit();
  CHECK(count_missing(history, Holding::lost) == 201);
}

}  // namespace
}  // namespace orrery::ledger
