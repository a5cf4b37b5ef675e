// The fields of a Record by their names, for readers that handle any event: text, JSON, SQL and lessons.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "base/core/observed.h"

namespace orrery {

struct FieldValue {
  std::string_view name;
  FieldType type = FieldType::integer;  // a place gives two values: `partition` and `offset`
  std::size_t word = 0;                 // its index in RecordWords
  std::int64_t value = 0;
};

// The fields of an event that declares none.
inline constexpr FieldList kUndeclaredFields{
    {{"peer", FieldType::node}, {"a", FieldType::integer}, {"b", FieldType::integer}, {"c", FieldType::integer}}};

constexpr const FieldList& fields_of(const DomainEvent& event) {
  return event.fields != nullptr ? *event.fields : kUndeclaredFields;
}
// Of any kind but `event`.
const FieldList& fields_of(RecordKind kind);

std::vector<FieldValue> field_values(const FieldList& fields, const RecordWords& words = {});
std::optional<FieldValue> find_field(const FieldList& fields, std::string_view name, const RecordWords& words = {});

std::string_view field_type_text(FieldType type);

}  // namespace orrery
