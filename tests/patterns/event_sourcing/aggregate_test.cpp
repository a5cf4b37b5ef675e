#include <catch2/catch.hpp>

#include "base/core/random.h"
#include "parts/data/accounts.h"
#include "parts/data/orders.h"
#include "parts/events/aggregate.h"

namespace orrery::test {

namespace {

// An entity whose events are kept as a store would keep them.
struct Stream {
  explicit Stream(const EventDomain& of, std::int64_t schema = 1) : entity(of, schema) {}
  Result decide(Name what, std::int64_t value = 0) {
    const auto decision = entity.decide({.what = what, .key = 1, .value = value}, {}, ++effect);
    for (const StoredEvent& event : decision.events) {
      stored.push_back(event);
      entity.evolve(event);
    }
    return decision.result;
  }
  Aggregate entity;
  std::vector<StoredEvent> stored;
  IdempotencyKey effect = 0;
};

Aggregate replayed(const EventDomain& domain, std::int64_t schema, const std::vector<StoredEvent>& events) {
  Aggregate entity(domain, schema);
  for (const StoredEvent& event : events) entity.evolve(event);
  return entity;
}

}  // namespace

TEST_CASE("an account refuses what would overdraw it, and what comes after it was closed") {
  Stream account(event_domain("accounts"));
  CHECK(account.decide(accounts::kDeposit, 50).value == 50);
  CHECK(account.decide(accounts::kWithdraw, 60).status == AnswerStatus::conflict);
  CHECK(account.decide(accounts::kSend, 20).value == 30);
  CHECK(account.decide(accounts::kClose).status == AnswerStatus::ok);
  CHECK(account.decide(accounts::kReceive, 5).status == AnswerStatus::conflict);
  CHECK(account.decide(accounts::kTakeBack, 20).value == 50);
  CHECK(account.stored.size() == 4);
  CHECK(account.entity.version() == 4);
}

TEST_CASE("an order is paid once, shipped when it is paid, and refused by a card that has not enough") {
  Stream order(event_domain("orders"), 2);
  order.decide(orders::kPlace, 20);
  CHECK(order.decide(orders::kShip).status == AnswerStatus::conflict);
  CHECK(order.decide(orders::kPay).status == AnswerStatus::ok);
  CHECK(order.decide(orders::kPay).status == AnswerStatus::conflict);
  CHECK(order.decide(orders::kShip).status == AnswerStatus::ok);
  CHECK(order.decide(orders::kCancel).status == AnswerStatus::conflict);
  CHECK(order.stored.size() == 3);

  Stream dear(event_domain("orders"), 2);
  dear.decide(orders::kPlace, 2000);
  CHECK(dear.decide(orders::kPay).status == AnswerStatus::conflict);
  CHECK(dear.decide(orders::kCancel).status == AnswerStatus::ok);
}

TEST_CASE("an event of the first schema is read as the two that it would be today") {
  Stream order(event_domain("orders"), 1);
  order.decide(orders::kPlace, 20);
  REQUIRE(order.stored.size() == 1);
  const Aggregate today = replayed(event_domain("orders"), 2, order.stored);
  CHECK(today.read(1).value == static_cast<std::int64_t>(orders::Stage::paid));
  CHECK(today.version() == 1);
  Aggregate blind(event_domain("orders"), 2, false);
  blind.evolve(order.stored.front());
  CHECK(blind.read(1).value == static_cast<std::int64_t>(orders::Stage::none));
}

TEST_CASE("a command that comes again is answered as the first time, and leads to nothing more") {
  Aggregate account(event_domain("accounts"), 1);
  const Operation deposit{.what = accounts::kDeposit, .key = 1, .value = 50};
  const auto first = account.decide(deposit, {}, 42);
  for (const StoredEvent& event : first.events) account.evolve(event);
  account.evolve({.what = accounts::kDeposited, .key = 1, .version = 2, .value = 10, .effect = 43});
  const auto again = account.decide(deposit, {}, 42);
  CHECK(again.is_known);
  CHECK(again.events.empty());
  CHECK(again.result.value == 50);
}

TEST_CASE("a snapshot and the events after it make the same entity as all events") {
  const Name operations[] = {accounts::kDeposit, accounts::kWithdraw, accounts::kSend,
                             accounts::kReceive, accounts::kTakeBack, orders::kPlace,
                             orders::kPay,       orders::kShip,       orders::kCancel};
  for (std::uint64_t seed = 1; seed <= 50; ++seed) {
    RandomStream random(seed, "aggregate", "commands");
    for (const auto& [name, schema, first, last] :
         {std::tuple{"accounts", 1, 0, 4}, std::tuple{"orders", 1, 5, 7}, std::tuple{"orders", 2, 5, 8}}) {
      const EventDomain& domain = event_domain(name);
      Stream stream(domain, schema);
      std::optional<Aggregate::Snapshot> snapshot;
      for (int n = 0; n < 30; ++n) {
        stream.decide(operations[random.between(first, last)], random.between(1, 50));
        if (random.chance(0.1)) snapshot = stream.entity.snapshot();
      }
      const Aggregate full = replayed(domain, schema, stream.stored);
      Aggregate restored(domain, schema);
      if (snapshot) restored.restore(*snapshot);
      for (const StoredEvent& event : stream.stored)
        if (event.version > restored.version()) restored.evolve(event);
      INFO(name << " schema " << schema << ", seed " << seed);
      CHECK(restored.read(1).value == full.read(1).value);
      CHECK(restored.version() == full.version());
      CHECK(restored.digest() == full.digest());
      CHECK(full.digest() == stream.entity.digest());
    }
  }
}

}  // namespace orrery::test
