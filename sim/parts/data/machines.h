// The state machines that a store's `data` setting can name.
#pragma once

#include <memory>
#include <string_view>
#include <vector>

#include "base/core/parameters.h"
#include "parts/data/accounts.h"
#include "parts/data/key_value.h"
#include "parts/data/orders.h"

namespace orrery {

inline constexpr Parameter kDataParameter{
    "data", ParameterType::choice, "key-value", "key-value|accounts|orders",
    "State machine of the store. key-value: integers by key (get, put, add, delete); accounts: bank accounts (deposit, "
    "withdraw, ...); orders: shop orders (place, pay, ship, cancel)"};

// The `data` setting; key-value for a kind that has none.
inline std::string_view data_of(const ParameterValues& values) {
  return values.declared().find("data") == nullptr ? "key-value" : std::string_view(values.word("data"));
}

// What a key that was never written reads.
inline std::int64_t initial_value_of(const ParameterValues& values) {
  return values.has("initial_balance") && data_of(values) == "accounts" ? values.integer("initial_balance") : 0;
}

// `data` is key-value, accounts or orders.
inline std::unique_ptr<StateMachine> make_machine(std::string_view data, Bytes bytes_per_key,
                                                  std::int64_t initial_balance = 0) {
  if (data == "accounts") return std::make_unique<Accounts>(initial_balance);
  if (data == "orders") return std::make_unique<Orders>();
  return std::make_unique<KeyValueStore>(bytes_per_key);
}
inline std::unique_ptr<StateMachine> make_machine(const ParameterValues& values, Bytes bytes_per_key) {
  return make_machine(data_of(values), bytes_per_key, initial_value_of(values));
}

inline std::vector<Name> machine_operations(std::string_view data) {
  if (data == "accounts") return {std::begin(accounts::kOperations), std::end(accounts::kOperations)};
  if (data == "orders") return {std::begin(orders::kOperations), std::end(orders::kOperations)};
  return KeyValueStore::operations();
}

}  // namespace orrery
