// A store of whole numbers by key. A key never written reads 0 and has version 0.
#pragma once

#include <cstdint>
#include <vector>

#include "base/core/flat_table.h"
#include "parts/data/state_machine.h"
#include "parts/kit/client_records.h"
#include "parts/kit/store_operations.h"

namespace orrery {

// The operations: `get`; `put`, which answers the value that it wrote; `add`, which answers the value that it left.
// `delete` makes the key read 0 again, with a new version.
// `create` writes under the next free key, which the store counts itself, and answers the key; where that key is taken
// there is a conflict, and the count goes on (as PostgreSQL's sequences, which no transaction takes back). Any other
// fails. Numbers wrap around at 64 bits. The events are called as the operation that brought them about.
class KeyValueStore : public StateMachine {
 public:
  static constexpr Name kGet = client_history::kGet, kPut = client_history::kPut, kAdd = client_history::kAdd;
  static constexpr Name kCreate = client_history::kCreate, kDelete = store_operations::kDelete;
  // Under it stands the key that was drawn last.
  static constexpr std::int64_t kCounter = -1;

  static std::vector<Name> operations() { return {kGet, kPut, kAdd, kCreate, kDelete}; }

  // `bytes_per_key` (> 0): what a key and its value take in a part.
  explicit KeyValueStore(Bytes bytes_per_key) : bytes_per_key_(bytes_per_key) {}

  bool is_read(Name operation) const override { return operation == kGet; }
  Result read(const Operation& operation) const override;
  Result decide(const Operation& operation, std::vector<StoredEvent>& events) const override;
  void evolve(const StoredEvent& event) override { write({event.key, event.value, event.version, event.lineage}); }
  Result result_of(const StoredEvent& event) const override {
    return {AnswerStatus::ok, event.what == kCreate ? event.key : event.value, event.version};
  }
  Lineage lineage_of(std::int64_t key) const override { return row_of(key).lineage; }
  void for_each_lineage(const LineageVisitor& visit) const override {
    for (const Row& row : rows_) visit(row.key, row.lineage);
  }
  std::int64_t digest() const override { return static_cast<std::int64_t>(digest_); }
  Part part(const KeyTest& is_wanted = nullptr) const override;
  void join(const StoredValue& part) override;
  void drop(const KeyTest& is_gone = nullptr) override;

 private:
  struct Row {
    std::int64_t key, value, version;
    Lineage lineage = 0;
  };
  Result create(const Operation& operation, std::vector<StoredEvent>& events) const;
  static std::uint64_t digest_of(const Row& row);
  Row row_of(std::int64_t key) const;
  void write(const Row& row);

  const Bytes bytes_per_key_;
  std::vector<Row> rows_;            // in the order of their first write
  FlatTable<std::uint32_t> places_;  // by key
  std::uint64_t digest_ = 0;         // the sum of the digests of all keys and values, so that a write costs no walk
};

}  // namespace orrery
