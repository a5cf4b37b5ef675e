#include "parts/server/write_events.h"

#include <algorithm>

#include "parts/data/machines.h"
#include "parts/kit/store_operations.h"

namespace orrery {

namespace {

struct WriteEvent {
  Name write, event;
  std::int64_t scale;  // the event's value for each unit of the write's value
};
constexpr WriteEvent kWriteEvents[] = {
    {accounts::kDeposit, accounts::kDeposited, 1}, {accounts::kWithdraw, accounts::kWithdrawn, 1},
    {accounts::kSend, accounts::kSent, 1},         {accounts::kReceive, accounts::kReceived, 1},
    {accounts::kTakeBack, accounts::kReturned, 1}, {accounts::kClose, accounts::kClosed, 1},
    {orders::kPlace, orders::kPlaced, 100},        {orders::kPay, orders::kPaid, 100},
    {orders::kShip, orders::kShipped, 0},          {orders::kCancel, orders::kCancelled, 0}};

}  // namespace

StoredEvent event_of_write(const Operation& write, const Result& result) {
  if (write.what == client_history::kCreate) return {write.what, result.value, result.version, write.value};
  const auto* known = std::ranges::find(kWriteEvents, write.what, &WriteEvent::write);
  if (known == std::end(kWriteEvents)) return {write.what, write.key, result.version, result.value};
  return {known->event, write.key, result.version, write.value * known->scale};
}

}  // namespace orrery
