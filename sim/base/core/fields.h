// The named fields of a Record. A struct lists its members with ORRERY_FIELDS, and everything else derives from that
// list: how they are stored in the Record's words, and their names and types in text, JSON, SQL and the reference.
//
//   struct OffsetCommitted {
//     NodeId member = kNoNode;
//     std::int64_t generation = 0;
//     LogPlace place = {};
//     ORRERY_FIELDS(member, generation, place, _);
//   };
#pragma once

#include <array>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <string_view>
#include <type_traits>

#include "base/core/ids.h"
#include "base/core/name.h"
#include "base/core/time.h"

namespace orrery {

// Where a message stands in a partitioned log.
struct LogPlace {
  static constexpr std::int32_t kPartitionsMax = 999;

  std::int32_t partition = 0;  // at most kPartitionsMax
  std::int64_t offset = 0;

  // One number that identifies the place. Within a partition it rises with the offset.
  constexpr std::int64_t number() const { return offset * (kPartitionsMax + 1) + partition; }
  static constexpr LogPlace of(std::int64_t number) {
    return {static_cast<std::int32_t>(number % (kPartitionsMax + 1)), number / (kPartitionsMax + 1)};
  }
  friend constexpr bool operator==(LogPlace, LogPlace) = default;
};

enum class FieldType : std::uint8_t { unused, integer, boolean, node, name, duration, instant, place };

struct FieldInfo {
  std::string_view name = {};
  FieldType type = FieldType::unused;
};

// A Record's peer, and its words a, b and c.
using RecordWords = std::array<std::int64_t, 4>;
using FieldList = std::array<FieldInfo, 4>;

namespace field_words {

struct Unused {};

template <class T>
constexpr FieldType type_of() {
  if (std::same_as<T, Unused>) return FieldType::unused;
  if (std::same_as<T, bool>) return FieldType::boolean;
  if (std::same_as<T, NodeId>) return FieldType::node;
  if (std::same_as<T, NameId>) return FieldType::name;
  if (std::same_as<T, Duration>) return FieldType::duration;
  if (std::same_as<T, Instant>) return FieldType::instant;
  return std::same_as<T, LogPlace> ? FieldType::place : FieldType::integer;
}

template <class T>
  requires std::is_integral_v<T> || std::is_enum_v<T>
constexpr std::int64_t word_of(T value) {
  return static_cast<std::int64_t>(value);
}
constexpr std::int64_t word_of(Duration value) { return value.nanoseconds(); }
constexpr std::int64_t word_of(Instant value) { return value.nanoseconds(); }
constexpr std::int64_t word_of(LogPlace value) { return value.number(); }
constexpr std::int64_t word_of(Unused) { return 0; }

constexpr NodeId peer_of(NodeId peer) { return peer; }
constexpr NodeId peer_of(Unused) { return kNoNode; }

template <class T>
  requires std::is_integral_v<T> || std::is_enum_v<T>
constexpr void read(T& field, std::int64_t word) {
  field = static_cast<T>(word);
}
constexpr void read(Duration& field, std::int64_t word) { field = Duration::nanoseconds(word); }
constexpr void read(Instant& field, std::int64_t word) { field = Instant::nanoseconds(word); }
constexpr void read(LogPlace& field, std::int64_t word) { field = LogPlace::of(word); }
constexpr void read(const Unused&, std::int64_t) {}

template <class T>
constexpr FieldInfo info_of(std::string_view name) {
  constexpr FieldType kType = type_of<std::remove_cv_t<T>>();
  return {kType == FieldType::unused ? std::string_view() : name, kType};
}

}  // namespace field_words

// The members that a Record stores as its peer and in its three words; `_` stands for none. Their order is part of the
// fingerprint and of the run file.
#define ORRERY_FIELDS(peer_field, first, second, third)                                    \
  static constexpr ::orrery::field_words::Unused _{};                                      \
  constexpr ::orrery::RecordWords words() const {                                          \
    return {::orrery::field_words::word_of(::orrery::field_words::peer_of(peer_field)),    \
            ::orrery::field_words::word_of(first), ::orrery::field_words::word_of(second), \
            ::orrery::field_words::word_of(third)};                                        \
  }                                                                                        \
  constexpr void read_words(const ::orrery::RecordWords& stored_words) {                   \
    ::orrery::field_words::read(peer_field, stored_words[0]);                              \
    ::orrery::field_words::read(first, stored_words[1]);                                   \
    ::orrery::field_words::read(second, stored_words[2]);                                  \
    ::orrery::field_words::read(third, stored_words[3]);                                   \
  }                                                                                        \
  static constexpr ::orrery::FieldList field_list() {                                      \
    return {::orrery::field_words::info_of<decltype(peer_field)>(#peer_field),             \
            ::orrery::field_words::info_of<decltype(first)>(#first),                       \
            ::orrery::field_words::info_of<decltype(second)>(#second),                     \
            ::orrery::field_words::info_of<decltype(third)>(#third)};                      \
  }                                                                                        \
  static_assert(true)

template <class T>
concept HasFields = requires(const T& value) {
  { value.words() } -> std::same_as<RecordWords>;
};

template <HasFields T>
inline constexpr FieldList kFieldsOf = T::field_list();

// For an event that says nothing beyond its name.
struct NoFields {
  ORRERY_FIELDS(_, _, _, _);
};

}  // namespace orrery
