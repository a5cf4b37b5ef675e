// A table that forgets its oldest keys.
#pragma once

#include <cstddef>
#include <cstdint>

#include "base/core/flat_table.h"
#include "base/core/ring.h"

namespace orrery::ledger {

template <class Value>
class Recent {
 public:
  explicit Recent(std::size_t capacity) : capacity_(capacity) {}

  // Adds the key if it is not there. The reference is valid until the next call.
  Value& operator[](std::int64_t key) {
    if (Value* known = find(key)) return *known;
    if (keys_.size() == capacity_) {
      values_.take(keys_.front());
      keys_.pop_front();
    }
    keys_.push_back(static_cast<std::uint64_t>(key));
    values_.set(keys_.back(), {});
    return *find(key);
  }
  Value* find(std::int64_t key) { return values_.find(static_cast<std::uint64_t>(key)); }

 private:
  std::size_t capacity_;
  FlatTable<Value> values_;
  Ring<std::uint64_t> keys_;
};

}  // namespace orrery::ledger
