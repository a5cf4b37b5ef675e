#include "parts/data/accounts.h"

#include <algorithm>

namespace orrery {

namespace {

// What an operation leaves in the log, and by how much it moves the balance for each coin.
struct Rule {
  Name operation, event;
  std::int64_t sign;
  bool is_refused_when_closed;
};
constexpr Rule kRules[] = {
    {accounts::kDeposit, accounts::kDeposited, 1, true},  {accounts::kWithdraw, accounts::kWithdrawn, -1, false},
    {accounts::kSend, accounts::kSent, -1, false},        {accounts::kReceive, accounts::kReceived, 1, true},
    {accounts::kTakeBack, accounts::kReturned, 1, false}, {accounts::kClose, accounts::kClosed, 0, true}};

}  // namespace

Result Accounts::state_of(std::int64_t key) const {
  const Entity account = entity(key);
  Result result;
  result.value = initial_balance_ + account.state.balance;
  result.version = account.version;
  return result;
}

Result Accounts::execute(const Operation& operation, std::vector<StoredEvent>& events) const {
  Result result = state_of(operation.key);
  const Rule* rule = std::find_if(std::begin(kRules), std::end(kRules),
                                  [&](const Rule& known) { return known.operation == operation.what; });
  if (rule == std::end(kRules)) return AnswerStatus::failed;
  const std::int64_t balance = result.value + rule->sign * operation.value;
  const bool is_expected = operation.expected == kAnyVersion || operation.expected == result.version;
  const bool is_overdrawn = rule->sign < 0 && balance < 0;
  if (!is_expected || is_overdrawn || (rule->is_refused_when_closed && entity(operation.key).state.is_closed)) {
    result.status = AnswerStatus::conflict;
    return result;
  }
  events.push_back({.what = rule->event, .key = operation.key, .version = ++result.version, .value = operation.value});
  result.value = balance;
  return result;
}

void Accounts::apply(accounts::Account& account, const StoredEvent& event) {
  for (const Rule& rule : kRules)
    if (rule.event == event.what) account.balance += rule.sign * event.value;
  if (event.what == accounts::kClosed) account.is_closed = true;
}

}  // namespace orrery
