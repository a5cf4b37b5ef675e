#include "patterns/event_sourcing/log_progress.h"

#include <catch2/catch.hpp>

namespace orrery::event_sourcing {

TEST_CASE("an event is repeated if its stream had its position before, and late if it follows a newer one") {
  using enum HandledEvents::Order;
  HandledEvents handled;
  const auto handle = [&](std::int64_t position, std::int64_t stream) {
    return handled.add({{}, {}, {}, RecordKind::event, NodeId{0}, kNoName, kNoNode, position, 0, stream});
  };
  CHECK(handle(5, 1) == in_order);
  CHECK(handle(3, 2) == in_order);
  CHECK(handle(4, 1) == late);
  CHECK(handle(4, 1) == repeated);
  // The store has lost the event at position 5, and has given that position to another stream.
  CHECK(handle(5, 2) == in_order);
}

TEST_CASE("an order is open from its payment to its shipment, and a transfer until it arrives or returns") {
  OpenSagas sagas;
  const auto add = [&](Name event, std::int64_t entity, std::int64_t value = 0, RecordId erased = {}) {
    sagas.add({.name = event.id(), .entity = entity, .value = value, .erased = erased});
    return sagas.totals();
  };
  CHECK(add(orders::kPaid, 1).orders == 1);
  CHECK(add(orders::kPaid, 1).orders == 1);
  CHECK(add(orders::kShipped, 2).orders == 1);
  CHECK(add(orders::kPaid, 2).orders == 1);
  CHECK(add(orders::kShipped, 1, 0, RecordId{9}).orders == 1);
  CHECK(add(orders::kShipped, 1).orders == 0);
  CHECK(add(accounts::kSent, 1, 30).coins == 30);
  CHECK(add(accounts::kReceived, 2, 20).coins == 10);
  CHECK(add(accounts::kReturned, 1, 10).coins == 0);
}

}  // namespace orrery::event_sourcing
