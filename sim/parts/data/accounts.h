// Accounts between which money moves, in whole coins. No balance is ever below 0.
//
//   deposit ------> deposited            + balance
//   withdraw -----> withdrawn            - balance; refused where it is too low
//   send ---------> sent                 - balance; refused where it is too low: the money is on its way
//   receive ------> received             + balance; refused by a closed account
//   take_back ----> returned             + balance: what was sent comes back, also to a closed account
//   close --------> closed               no deposit and nothing sent is taken any more
//
// Of all accounts together: balances + money on its way = deposited - withdrawn.
#pragma once

#include <span>

#include "base/core/observed.h"
#include "parts/data/entities.h"
#include "parts/kit/client_records.h"

namespace orrery {

namespace accounts {

inline constexpr Name kGet = client_history::kGet, kDeposit{"deposit"}, kWithdraw{"withdraw"}, kSend{"send"},
                      kReceive{"receive"}, kTakeBack{"take_back"}, kClose{"close"};
inline constexpr Name kOperations[] = {kGet, kDeposit, kWithdraw, kSend, kReceive, kTakeBack, kClose};

// As a store records them. The key is the account, and the value is in coins.
inline constexpr EventOf<AppendedEvent> kDeposited{"deposited", Tone::plain, Weight::detail,
                                                   "appends an event: {value} coin{s} deposited into account {key}"};
inline constexpr EventOf<AppendedEvent> kWithdrawn{"withdrawn", Tone::plain, Weight::detail,
                                                   "appends an event: {value} coin{s} withdrawn from account {key}"};
inline constexpr EventOf<AppendedEvent> kSent{"sent", Tone::plain, Weight::detail,
                                              "appends an event: {value} coin{s} sent from account {key}"};
inline constexpr EventOf<AppendedEvent> kReceived{"received", Tone::plain, Weight::detail,
                                                  "appends an event: {value} coin{s} received by account {key}"};
inline constexpr EventOf<AppendedEvent> kReturned{"returned", Tone::undecided, Weight::detail,
                                                  "appends an event: {value} coin{s} refunded to account {key}"};
inline constexpr EventOf<AppendedEvent> kClosed{"closed", Tone::plain, Weight::detail,
                                                "appends an event: account {key} closed"};
inline constexpr DomainEvent kEvents[] = {kDeposited, kWithdrawn, kSent, kReceived, kReturned, kClosed};
inline constexpr Name kCauses[] = {kDeposit, kWithdraw, kSend, kReceive, kTakeBack, kClose};  // of each event

struct Account {
  std::int64_t balance = 0;
  bool is_closed = false;
  std::int64_t digest() const { return Digest().add(balance).add(is_closed).value(); }
};

}  // namespace accounts

class Accounts final : public Entities<accounts::Account> {
 public:
  explicit Accounts(std::int64_t initial_balance = 0) : initial_balance_(initial_balance) {}
  bool is_read(Name operation) const override { return operation == accounts::kGet; }

 private:
  // The balance.
  Result state_of(std::int64_t key) const override;
  // Answers the balance that it leaves; `conflict` where the rules refuse it, and then there is no event. The value of
  // an event is its amount.
  Result execute(const Operation& operation, std::vector<StoredEvent>& events) const override;
  void apply(accounts::Account& account, const StoredEvent& event) override;

  std::int64_t initial_balance_;  // Account::balance is relative to it
};

}  // namespace orrery
