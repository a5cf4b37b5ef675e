#include "parts/data/orders.h"

namespace orrery {

namespace {
constexpr std::int64_t kCents = 100;  // in a euro
}  // namespace

std::int64_t orders::unit_of(Name event) { return event == kPlaced || event == kPaid ? kCents : 1; }

std::vector<StoredEvent> orders::upcast(const StoredEvent& event) {
  if (event.what != orders::kBought) return {event};
  StoredEvent placed = event, paid = event;
  placed.what = orders::kPlaced;
  paid.what = orders::kPaid;
  placed.value = paid.value = event.value * kCents;
  return {placed, paid};
}

Result Orders::state_of(std::int64_t key) const {
  const Entity order = entity(key);
  Result result;
  result.value = static_cast<std::int64_t>(order.state.stage);
  result.version = order.version;
  return result;
}

Result Orders::execute(const Operation& operation, std::vector<StoredEvent>& events) const {
  Result result = state_of(operation.key);
  const Entity order = entity(operation.key);
  const auto leads_to = [&](orders::Stage stage, Name event, std::int64_t value) {
    events.push_back({.what = event, .key = operation.key, .version = ++result.version, .value = value});
    result.value = static_cast<std::int64_t>(stage);
    return result;
  };
  const auto refused = [&] {
    result.status = AnswerStatus::conflict;
    return result;
  };
  if (operation.expected != kAnyVersion && operation.expected != result.version) return refused();
  const orders::Stage stage = order.state.stage;
  const bool is_first = version_ == 1;
  if (operation.what == orders::kPlace) {
    if (stage != orders::Stage::none) return refused();
    if (!is_first) return leads_to(orders::Stage::placed, orders::kPlaced, operation.value * kCents);
    return operation.value > card_limit_ ? refused() : leads_to(orders::Stage::paid, orders::kBought, operation.value);
  }
  if (operation.what == orders::kPay) {
    if (stage != orders::Stage::placed || order.state.amount > card_limit_ * kCents) return refused();
    return leads_to(orders::Stage::paid, orders::kPaid, order.state.amount);
  }
  if (operation.what == orders::kShip) {
    return stage == orders::Stage::paid ? leads_to(orders::Stage::shipped, orders::kShipped, 0) : refused();
  }
  if (operation.what != orders::kCancel) return AnswerStatus::failed;
  return stage != orders::Stage::placed ? refused() : leads_to(orders::Stage::cancelled, orders::kCancelled, 0);
}

void Orders::apply(orders::OrderState& order, const StoredEvent& event) {
  const bool is_first = version_ == 1;
  if (event.what == orders::kShipped) order.stage = orders::Stage::shipped;
  if (is_first ? event.what == orders::kBought : event.what == orders::kPlaced || event.what == orders::kPaid) {
    order.stage = event.what == orders::kPlaced ? orders::Stage::placed : orders::Stage::paid;
    order.amount = event.value;
  }
  if (event.what == orders::kCancelled && !is_first) order.stage = orders::Stage::cancelled;
}

}  // namespace orrery
