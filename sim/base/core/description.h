// What a message or a state holds, as names and values: made only when a sink asks for it.
#pragma once

#include <cstdint>
#include <cstring>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/core/ids.h"
#include "base/core/time.h"

namespace orrery {

// Filled by the `describe(Description&) const` of a message: one add() a field, in the order of the declaration.
class Description {
 public:
  using Item = std::pair<std::string, std::string>;

  void add(std::string_view name, std::string_view value);
  void add(std::string_view name, const char* value) { add(name, std::string_view(value)); }
  void add(std::string_view name, std::int64_t value);
  void add(std::string_view name, std::uint64_t value);
  void add(std::string_view name, bool value);
  void add(std::string_view name, Duration value);
  void add(std::string_view name, Instant value);

  // Calls `visit(name, value)` for each item, with views into this description.
  template <class Visit>
  void for_each(Visit visit) const {
    for (const char *at = bytes_.data(), *end = at + size_; at != end;) {
      Lengths lengths;
      std::memcpy(&lengths, at, sizeof lengths);
      at += sizeof lengths;
      visit(std::string_view(at, lengths.name), std::string_view(at + lengths.name, lengths.value));
      at += lengths.name + lengths.value;
    }
  }
  std::vector<Item> items() const;
  // The value of the first item with this name; empty if there is none.
  std::string_view value_of(std::string_view name) const;
  // "term=3 granted=yes"
  std::string text() const;

 private:
  struct Lengths {
    std::uint32_t name, value;
  };
  // A recording describes every message, so all items share one buffer: Lengths, name and value of each.
  std::vector<char> bytes_;
  std::size_t size_ = 0;  // of the part that is in use
};

}  // namespace orrery
