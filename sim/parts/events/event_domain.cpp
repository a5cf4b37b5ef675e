#include "parts/events/event_domain.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/core/check.h"
#include "parts/data/accounts.h"
#include "parts/data/orders.h"

namespace orrery {

namespace {

constexpr Reaction kTransfers[] = {{accounts::kSent, accounts::kReceive, true, accounts::kTakeBack}};
constexpr Reaction kFulfilments[] = {{orders::kBought, orders::kShip},
                                     {orders::kPlaced, orders::kPay, false, orders::kCancel},
                                     {orders::kPaid, orders::kShip}};

std::string balance_text(const Result& account) { return fmt::format("balance {}", account.value); }

std::string stage_text(const Result& order) {
  constexpr std::string_view kStages[] = {"not placed", "placed", "paid", "shipped", "cancelled"};
  return std::string(kStages[order.value]);
}

std::string overdrawn(const Result& account) {
  return account.value >= 0 ? std::string() : fmt::format("has a balance of {}", account.value);
}

constexpr EventDomain kDomains[] = {
    {.name = "accounts",
     .entity = "account",
     .make = [](std::int64_t) -> std::unique_ptr<StateMachine> { return std::make_unique<Accounts>(); },
     .operations = accounts::kOperations,
     .events = accounts::kEvents,
     .causes = accounts::kCauses,
     .reactions = kTransfers,
     .schemas = 2,
     .state_text = balance_text,
     .fault = overdrawn},
    {.name = "orders",
     .entity = "order",
     .make = [](std::int64_t schema) -> std::unique_ptr<StateMachine> { return std::make_unique<Orders>(schema); },
     .operations = orders::kOperations,
     .events = orders::kEvents,
     .causes = orders::kCauses,
     .reactions = kFulfilments,
     .schemas = 2,
     .upcast = orders::upcast,
     .state_text = stage_text}};

}  // namespace

std::span<const EventDomain> event_domains() { return kDomains; }

const EventDomain& event_domain(std::string_view name) {
  const auto* found = std::find_if(std::begin(kDomains), std::end(kDomains),
                                   [&](const EventDomain& domain) { return domain.name == name; });
  ORRERY_CHECK(found != std::end(kDomains), "a kind of data that there is");
  return *found;
}

const EventDomain* find_event_domain(NameId event) {
  for (const EventDomain& domain : kDomains)
    for (const DomainEvent& known : domain.events)
      if (known.id() == event) return &domain;
  return nullptr;
}

// A key-value event holds the new value, also that of an `add`.
Operation repetition_of(const StoredEvent& event) {
  Operation write{client_history::kPut, event.key, orders::whole_amount(event), event.version - 1};
  write.copied = event.lineage;
  for (const EventDomain& domain : kDomains)
    for (std::size_t n = 0; n < domain.events.size(); ++n)
      if (domain.events[n].name == event.what) write.what = domain.causes[n];
  return write;
}

}  // namespace orrery
