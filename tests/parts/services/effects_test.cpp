#include <catch2/catch.hpp>

#include "parts/data/data.h"
#include "parts/data/effects.h"
#include "parts/data/machines.h"

namespace orrery::test {

namespace {

constexpr NodeId kOne{10}, kOther{11};

// The call by which a client's operation comes, or the n-th that a service makes for it.
Origin origin(NodeId client, OperationNumber operation, OperationNumber answered_to = 0) {
  return {client, operation, answered_to};
}
struct Known : Effects {
  using Effects::has;
  bool has(NodeId client, OperationNumber operation) const {
    return Effects::has(origin(client, operation), idempotency_key(origin(client, operation)));
  }
  std::optional<std::int64_t> answer(const Origin& of, IdempotencyKey key) const {
    const auto result = Effects::answer(of, key);
    return result ? std::optional(result->value) : std::nullopt;
  }
  std::optional<std::int64_t> answer(NodeId client, OperationNumber operation) const {
    return answer(origin(client, operation), idempotency_key(origin(client, operation)));
  }
  void remember(const Origin& of, IdempotencyKey key, std::int64_t value, std::int64_t entity = 1) {
    Effects::remember(of, key, entity, {AnswerStatus::ok, value});
  }
  void remember(NodeId client, OperationNumber operation, std::int64_t value, std::int64_t entity = 1) {
    remember(origin(client, operation), idempotency_key(origin(client, operation)), value, entity);
  }
  void forget(NodeId client, OperationNumber answered_to) { Effects::forget(origin(client, 0, answered_to)); }
};

}  // namespace

TEST_CASE("an effect is known by its client, the operation and the call") {
  Known effects;
  effects.remember(kOne, 1, 42);
  CHECK(effects.has(kOne, 1));
  CHECK(effects.answer(kOne, 1) == 42);
  CHECK_FALSE(effects.has(kOne, 2));
  CHECK_FALSE(effects.has(kOther, 1));
  CHECK(effects.answer(kOther, 1) == std::nullopt);
}

TEST_CASE("a redelivered event is recognised under any origin, also after its key has moved") {
  Effects source;
  const Origin first = origin(kOne, 1, kRedeliverable), again = origin(kOther, 9, kRedeliverable);
  source.remember(first, 77, 5, {AnswerStatus::ok, 42, 1});
  source.forget(origin(kOne, 3, 2));
  Effects target;
  target.join(source.part([](std::int64_t entity) { return entity == 5; }));
  CHECK(target.has(again, 77));
  CHECK_FALSE(target.has(again, 78));
  CHECK(target.answer(again, 77).value_or(Result()).is_duplicate);
  CHECK_FALSE(target.answer(first, 77).value_or(Result()).is_duplicate);
  source.drop([](std::int64_t entity) { return entity == 5; });
  CHECK_FALSE(source.has(again, 77));
}

TEST_CASE("a store that replays a deposit remembers the balance as its response") {
  Data source(make_machine("accounts", 1)), copy(make_machine("accounts", 1));
  std::vector<StoredEvent> events;
  for (const OperationNumber operation : {1, 2})
    source.carry_out(origin(kOne, operation), operation, {accounts::kDeposit, 5, 10}, events);
  for (const StoredEvent& event : events) copy.evolve(event);
  CHECK(copy.effects().answer(origin(kOne, 2), 2).value_or(Result()).value == 20);
  CHECK(copy.machine().running_digest() == source.machine().running_digest());
}

TEST_CASE("every state machine fails an operation that it does not know") {
  for (const std::string_view name : {"key-value", "accounts", "orders"}) {
    Data data(make_machine(name, 1));
    std::vector<StoredEvent> events;
    CHECK(data.carry_out(origin(kOne, 1), 1, {Name("paint"), 5}, events).status == AnswerStatus::failed);
    CHECK(events.empty());
  }
}

TEST_CASE("two calls that one operation makes are two effects, and a copy of either is known") {
  Known effects;
  const Origin operation = origin(kOne, 1);
  const IdempotencyKey first = idempotency_key(7, 0), second = idempotency_key(7, 1);
  effects.remember(operation, first, 42);
  CHECK_FALSE(effects.has(operation, second));
  effects.remember(operation, second, 43);
  CHECK(effects.answer(operation, first) == 42);
  CHECK(effects.answer(operation, second) == 43);
}

TEST_CASE("requests may take effect in another order than they were numbered in") {
  Known effects;
  for (const OperationNumber number : {3, 1, 7, 2}) effects.remember(kOne, number, 10 * number);
  for (const OperationNumber number : {1, 2, 3, 7}) CHECK(effects.answer(kOne, number) == 10 * number);
  CHECK_FALSE(effects.has(kOne, 5));
}

TEST_CASE("what the client waits for no longer does not count in the size, and is never new again") {
  Known effects;
  for (const OperationNumber number : {1, 2, 3}) effects.remember(kOne, number, number);
  const Bytes before = effects.size();
  effects.forget(kOne, 2);
  CHECK(effects.size() < before);
  CHECK(effects.has(kOne, 2));
  CHECK(effects.answer(kOne, 2) == 2);
  CHECK(effects.answer(kOne, 3) == 3);
}

TEST_CASE("what was forgotten stays forgotten when an older request says less") {
  Known effects;
  effects.forget(kOne, 5);
  effects.forget(kOne, 3);
  CHECK(effects.is_forgotten(origin(kOne, 5)));
  CHECK_FALSE(effects.is_forgotten(origin(kOne, 6)));
}

TEST_CASE("a call that first arrives after its client has given up is new") {
  Known effects;
  effects.forget(kOne, 5);
  CHECK_FALSE(effects.has(kOne, 4));
  effects.remember(kOne, 4, 40);
  effects.forget(kOne, 6);
  CHECK(effects.answer(kOne, 4) == 40);
}

TEST_CASE("effects are values: a copy does not follow the original") {
  Known effects;
  effects.remember(kOne, 1, 42);
  const Known copy = effects;
  effects.remember(kOne, 2, 43);
  CHECK_FALSE(copy.has(kOne, 2));
}

TEST_CASE("effects move with their entities, and are forgotten where they are by then") {
  Known from, to;
  for (const OperationNumber number : {1, 2, 3}) from.remember(kOne, number, 10 * number, number);
  to.remember(kOne, 4, 40, 4);
  const auto is_moved = [](std::int64_t entity) { return entity == 2; };
  to.join(from.part(is_moved));
  from.drop(is_moved);
  CHECK(to.answer(kOne, 2) == 20);
  CHECK(to.answer(kOne, 4) == 40);
  CHECK_FALSE(to.has(kOne, 3));
  CHECK_FALSE(from.has(kOne, 2));
  CHECK(from.answer(kOne, 3) == 30);

  from.forget(kOne, 3);
  to.join(from.part(is_moved));
  CHECK(to.has(kOne, 2));
  CHECK(to.answer(kOne, 2) == 20);
  CHECK(to.answer(kOne, 4) == 40);
}

TEST_CASE("their size grows with clients and with the answers that are kept") {
  Known effects;
  CHECK(effects.size() == 0);
  effects.remember(kOne, 1, 1);
  const Bytes one = effects.size();
  effects.remember(kOne, 2, 1);
  const Bytes two = effects.size();
  effects.remember(kOther, 1, 1);
  CHECK(one > 0);
  CHECK(two > one);
  CHECK(effects.size() == one + two);
}

}  // namespace orrery::test
