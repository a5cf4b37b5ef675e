// What the events of a log have left unfinished, and what a subscription has processed. Metrics and pictures read both.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <utility>

#include "parts/data/accounts.h"
#include "parts/data/commit_history.h"
#include "parts/data/orders.h"
#include "parts/events/consumer_events.h"

namespace orrery::event_sourcing {

// The transfers and orders that have begun and not ended. After a crash has erased events, start with a new object.
class OpenSagas {
 public:
  struct Totals {
    std::int64_t coins = 0;   // sent, and neither received nor returned
    std::int64_t orders = 0;  // paid and not shipped
  };

  void add(const Commit& commit) {
    const auto is = [&](Name name) { return commit.name == name.id() && !commit.is_erased(); };
    if (is(accounts::kSent)) totals_.coins += commit.value;
    if (is(accounts::kReceived) || is(accounts::kReturned)) totals_.coins -= commit.value;
    if ((is(orders::kBought) || is(orders::kPaid)) && is_unshipped_.emplace(commit.entity, true).second)
      ++totals_.orders;
    if (is(orders::kShipped) && std::exchange(is_unshipped_[commit.entity], false)) --totals_.orders;
  }
  Totals totals() const { return totals_; }

 private:
  Totals totals_;
  std::map<std::int64_t, bool> is_unshipped_;  // by paid or shipped order
};

class HandledEvents {
 public:
  // `late`: for the first time, after a newer event of its stream.
  enum class Order : std::uint8_t { in_order, repeated, late };

  // Takes each `message_done` of one subscription. The operation orders the messages that have no number. It also tells
  // two events apart if a store has lost one and reused its position.
  Order add(const Record& record) {
    const consuming::MessageDone done = consuming::kMessageDone.of(record);
    std::set<Identity>& stream = streams_[done.key];
    const Identity event{done.number, done.operation};
    if (!stream.insert(event).second) return Order::repeated;
    return event < *stream.rbegin() ? Order::late : Order::in_order;
  }

 private:
  using Identity = std::pair<std::int64_t, OperationNumber>;
  std::map<std::int64_t, std::set<Identity>> streams_;
};

}  // namespace orrery::event_sourcing
