#include <limits>

#include <catch2/catch.hpp>

#include "parts/data/key_value.h"
#include "parts/protocol/fence.h"

namespace orrery::test {

namespace {

Operation get(std::int64_t key) { return {KeyValueStore::kGet, key, 0}; }
Operation put(std::int64_t key, std::int64_t value, std::int64_t expected = kAnyVersion) {
  return {KeyValueStore::kPut, key, value, expected};
}
Operation add(std::int64_t key, std::int64_t amount) { return {KeyValueStore::kAdd, key, amount}; }

struct Store : KeyValueStore {
  Store() : KeyValueStore(100) {}
  Result apply(const Operation& operation) {
    std::vector<StoredEvent> events;
    const Result result = decide(operation, events);
    for (const StoredEvent& event : events) {
      evolve(event);
      feed.push_back(event);
    }
    return result;
  }
  std::int64_t value(std::int64_t key) const { return read(get(key)).value; }
  std::int64_t version(std::int64_t key) const { return read(get(key)).version; }
  std::vector<StoredEvent> feed;
};

}  // namespace

TEST_CASE("a key never written reads 0 at version 0") {
  Store store;
  CHECK(store.value(5) == 0);
  CHECK(store.version(5) == 0);
  CHECK(store.apply(get(5)).value == 0);
  CHECK(store.feed.empty());
}

TEST_CASE("a put answers the value that it wrote, an add the value that it left") {
  Store store;
  CHECK(store.apply(put(5, 42)).value == 42);
  CHECK(store.apply(add(5, -2)).value == 40);
  CHECK(store.apply(add(6, 7)).value == 7);
  CHECK(store.value(5) == 40);
}

TEST_CASE("each write of a key gives it the next version") {
  Store store;
  CHECK(store.apply(put(5, 42)).version == 1);
  CHECK(store.apply(add(5, 0)).version == 2);
  CHECK(store.apply(put(6, 1)).version == 1);
  CHECK(store.version(5) == 2);
}

TEST_CASE("what bears an older epoch than the store was told of is refused, and changes nothing") {
  Store store;
  constexpr std::int64_t kRoute = -2;
  const auto bearing = [](Operation operation, std::int64_t epoch) {
    operation.body = StoredValue::of(Fence{kRoute, epoch});
    return operation;
  };
  CHECK(store.apply(bearing(put(5, 1), 0)).status == AnswerStatus::ok);
  CHECK(store.apply({kRaise, kRoute, 3}).value == 3);
  CHECK(store.apply({kRaise, kRoute, 2}).value == 3);
  const Result refused = store.apply(bearing(put(5, 2), 2));
  CHECK(refused.status == AnswerStatus::redirected);
  CHECK(refused.redirect.epoch == 3);
  CHECK(store.read(bearing(get(5), 2)).status == AnswerStatus::redirected);
  CHECK(store.value(5) == 1);
  CHECK(store.apply(bearing(put(5, 2), 3)).status == AnswerStatus::ok);
  CHECK(store.apply(put(5, 4)).status == AnswerStatus::ok);
}

TEST_CASE("a write that expects another version changes nothing and says what is there") {
  Store store;
  store.apply(put(5, 42, 0));
  for (const std::int64_t expected : {0, 2}) {
    const Result result = store.apply(put(5, 43, expected));
    CHECK(result.status == AnswerStatus::conflict);
    CHECK(result.value == 42);
    CHECK(result.version == 1);
  }
  CHECK(store.feed.size() == 1);
  CHECK(store.apply(put(5, 43, 1)).status == AnswerStatus::ok);
}

TEST_CASE("a sum that is too large wraps around") {
  Store store;
  store.apply(put(1, std::numeric_limits<std::int64_t>::max()));
  CHECK(store.apply(add(1, 1)).value == std::numeric_limits<std::int64_t>::min());
}

TEST_CASE("only a get is a read") {
  const Store store;
  CHECK(store.is_read(KeyValueStore::kGet));
  CHECK_FALSE(store.is_read(KeyValueStore::kPut));
  CHECK_FALSE(store.is_read(KeyValueStore::kAdd));
}

TEST_CASE("the digest stands for the content, whatever led to it") {
  Store one, other;
  CHECK(one.digest() == other.digest());
  one.apply(put(1, 10));
  CHECK(one.digest() != other.digest());
  one.apply(put(2, 20));
  other.apply(add(2, 5));
  other.apply(put(1, 10));
  other.apply(add(2, 15));
  CHECK(one.digest() == other.digest());
  other.apply(put(1, 20));
  other.apply(put(2, 10));
  CHECK(one.digest() != other.digest());
}

TEST_CASE("a store that is fed the events of another becomes the same") {
  Store store, follower;
  store.apply(put(1, 10));
  store.apply(add(2, 3));
  store.apply(add(1, 5));
  for (const StoredEvent& event : store.feed) follower.evolve(event);
  CHECK(follower.digest() == store.digest());
  CHECK(follower.version(1) == 2);
}

TEST_CASE("a part holds the wanted keys as they were, and joins what another store has") {
  Store store;
  for (std::int64_t key = 1; key <= 4; ++key) store.apply(put(key, 10 * key));
  const auto is_even = [](std::int64_t key) { return key % 2 == 0; };
  const StateMachine::Part part = store.part(is_even);
  CHECK(part.size == 200);
  CHECK(store.part().size == 400);
  store.apply(put(2, 21));

  Store other;
  other.apply(put(1, 11));
  other.apply(put(2, 12));
  other.join(part.state);
  CHECK(other.value(1) == 11);
  CHECK(other.value(2) == 20);
  CHECK(other.value(4) == 40);
  CHECK(other.value(3) == 0);

  store.drop(is_even);
  CHECK(store.value(2) == 0);
  CHECK(store.version(4) == 0);
  CHECK(store.value(3) == 30);
  Store odd;
  odd.apply(put(3, 30));
  odd.apply(put(1, 10));
  CHECK(store.digest() == odd.digest());
  store.drop();
  CHECK(store.digest() == Store().digest());
}

TEST_CASE("a store counts the keys that it draws, also those that are taken") {
  Store store;
  store.apply(put(2, 20));
  const Operation create{KeyValueStore::kCreate, 0, 7};
  CHECK(store.apply(create).value == 1);
  CHECK(store.apply(create).status == AnswerStatus::conflict);
  CHECK(store.apply(create).value == 3);
  CHECK(store.value(2) == 20);
  CHECK(store.value(3) == 7);
  CHECK(store.value(KeyValueStore::kCounter) == 3);
}

}  // namespace orrery::test
