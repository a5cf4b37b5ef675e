// Names of messages, timers, fields, roles and events. A Record carries only the 32-bit id, which is a hash of the text
// and so the same everywhere; a NameTable turns ids back into text for the sinks that show it.
#pragma once

#include <compare>
#include <cstdint>
#include <deque>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include "base/core/hash.h"

namespace orrery {

// 0 means "no name".
enum class NameId : std::uint32_t {};
inline constexpr NameId kNoName{0};

constexpr NameId name_id(std::string_view text) { return text.empty() ? kNoName : NameId{hash32(text)}; }

// A name known when the program is compiled. The text must outlive every use: a literal or an interned string.
class Name {
 public:
  constexpr Name() = default;
  constexpr Name(const char* text) : Name(std::string_view(text)) {}
  constexpr explicit Name(std::string_view text)
      : text_(text.data()), length_(static_cast<std::uint32_t>(text.size())), id_(name_id(text)) {}
  constexpr std::string_view text() const { return {text_, length_}; }
  constexpr NameId id() const { return id_; }
  friend constexpr bool operator==(Name a, Name b) { return a.id_ == b.id_; }

 private:
  // 16 bytes, so that a Name is passed in registers.
  const char* text_ = nullptr;
  std::uint32_t length_ = 0;
  NameId id_ = kNoName;
};

// Two texts have one id. Users choose some names, so this is bad input; what() tells them what to do.
class NameCollision : public std::runtime_error {
 public:
  NameCollision(std::string_view first, std::string_view second);
};

// The names that a run has used. Interning a second text with the same id throws NameCollision.
class NameTable {
 public:
  NameTable();
  NameTable(const NameTable&) = delete;
  NameTable& operator=(const NameTable&) = delete;

  // Costs a few nanoseconds when the name is known already. Keeps a copy of the text when it is new.
  NameId intern(Name name) {
    const Slot& slot = slots_[static_cast<std::uint32_t>(name.id()) & mask_];
    if (slot.name.id() == name.id() && slot.seen == name.text().data()) return name.id();
    return intern_slowly(name);
  }
  Name intern_text(std::string_view text);
  // Whether a different text has this name's id.
  bool collides(Name name) const {
    const Name& known = slots_[find(name.id())].name;
    return known.id() != kNoName && known.text() != name.text();
  }
  // "?" and the id in hexadecimal where the name was never used.
  std::string_view text(NameId id) const;

 private:
  // `seen` is where the text of the last name asked for stands: most names are literals, asked for again and again.
  struct Slot {
    Name name;
    const char* seen = nullptr;
  };
  NameId intern_slowly(Name name);
  std::size_t find(NameId id) const;
  void grow();

  // Open addressing with linear probing; ids are hashes already.
  std::vector<Slot> slots_;
  std::uint32_t mask_;
  std::size_t used_ = 0;
  std::deque<std::string> texts_;            // owns what was interned; addresses stay
  mutable std::deque<std::string> unknown_;  // owns the placeholders handed out by text()
};

}  // namespace orrery
