// Orders of a shop. The first version of the shop took the money with the order and wrote one event in whole euros; the
// second takes orders first and payments later, and writes cents.
//
//   version 1:  place --> bought --ship--> shipped
//   version 2:  place --> placed --pay--> paid --ship--> shipped
//                            +--cancel--> cancelled
//
// An event that the machine does not know leaves an order as it is; upcast() makes the old one into new ones.
#pragma once

#include <span>
#include <vector>

#include "base/core/observed.h"
#include "parts/data/entities.h"
#include "parts/kit/client_records.h"

namespace orrery {

namespace orders {

inline constexpr Name kGet = client_history::kGet, kPlace{"place"}, kPay{"pay"}, kShip{"ship"}, kCancel{"cancel"};
inline constexpr Name kOperations[] = {kGet, kPlace, kPay, kShip, kCancel};

// As a store records them. The key is the order. The value is in euros for `bought`, and in cents for the others.
inline constexpr EventOf<AppendedEvent> kBought{"bought", Tone::plain, Weight::detail,
                                                "appends an event: order {key} placed and paid, {value} euro{s}"};
inline constexpr EventOf<AppendedEvent> kPlaced{"placed", Tone::plain, Weight::detail,
                                                "appends an event: order {key} placed, {value} cents"};
inline constexpr EventOf<AppendedEvent> kPaid{"paid", Tone::plain, Weight::detail,
                                              "appends an event: order {key} paid, {value} cents"};
inline constexpr EventOf<AppendedEvent> kShipped{"shipped", Tone::serving, Weight::detail,
                                                 "appends an event: order {key} shipped"};
inline constexpr EventOf<AppendedEvent> kCancelled{"cancelled", Tone::undecided, Weight::detail,
                                                   "appends an event: order {key} cancelled"};
inline constexpr DomainEvent kEvents[] = {kBought, kPlaced, kPaid, kShipped, kCancelled};
inline constexpr Name kCauses[] = {kPlace, kPlace, kPay, kShip, kCancel};  // of each event

enum class Stage : std::uint8_t { none, placed, paid, shipped, cancelled };

struct OrderState {
  Stage stage = Stage::none;
  std::int64_t amount = 0;  // in the machine's unit
  std::int64_t digest() const { return Digest().add(static_cast<std::int64_t>(stage)).add(amount).value(); }
};

// How many of an event's units make one of a command's: 100 for the events that hold cents, otherwise 1.
std::int64_t unit_of(Name event);
inline std::int64_t whole_amount(const StoredEvent& event) { return event.value / unit_of(event.what); }

// `bought` as the second version would have written it: `placed` and `paid`. Others as they are.
std::vector<StoredEvent> upcast(const StoredEvent& event);

}  // namespace orders

class Orders final : public Entities<orders::OrderState> {
 public:
  // `version` 1 or 2: of the shop. `card_limit` (euros): a payment above it is refused.
  explicit Orders(std::int64_t version = 2, std::int64_t card_limit = 1000)
      : version_(version), card_limit_(card_limit) {}

  bool is_read(Name operation) const override { return operation == orders::kGet; }

 private:
  // The stage.
  Result state_of(std::int64_t key) const override;
  // `place` has the amount in euros as its value. What the order's stage does not allow is answered `conflict`, without
  // an event.
  Result execute(const Operation& operation, std::vector<StoredEvent>& events) const override;
  void apply(orders::OrderState& order, const StoredEvent& event) override;

  const std::int64_t version_, card_limit_;
};

}  // namespace orrery
