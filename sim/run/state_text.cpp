#include "run/state_text.h"

#include <fmt/format.h>

#include "base/core/check.h"

namespace orrery {

std::string state_text(const RunInfo& info, std::int64_t value, ValueType type) {
  ORRERY_CHECK(info.names != nullptr, "the names of the run that the value is of");
  switch (type) {
    case ValueType::integer: return fmt::format("{}", value);
    case ValueType::name: return std::string(info.names->text(NameId{static_cast<std::uint32_t>(value)}));
    case ValueType::node: {
      const auto node = static_cast<std::size_t>(value);
      return node < info.nodes.size() ? info.nodes[node].name : "nobody";
    }
    case ValueType::duration: return to_text(Duration::nanoseconds(value));
    case ValueType::instant: return to_text(Instant::nanoseconds(value));
    case ValueType::boolean: return value == 0 ? "no" : "yes";
  }
  return fmt::format("{}", value);
}

std::string state_text(const RunInfo& info, const Record& change) {
  const auto state = change.as<records::State>();
  return state_text(info, state.value, state.type);
}

std::string field_text(const RunInfo& info, const FieldValue& field) {
  switch (field.type) {
    case FieldType::boolean: return state_text(info, field.value, ValueType::boolean);
    case FieldType::node: return state_text(info, field.value, ValueType::node);
    case FieldType::name: return state_text(info, field.value, ValueType::name);
    case FieldType::duration: return state_text(info, field.value, ValueType::duration);
    case FieldType::instant: return state_text(info, field.value, ValueType::instant);
    default: return state_text(info, field.value, ValueType::integer);
  }
}

std::string memory_text(std::int64_t bytes) {
  constexpr std::string_view kUnits[] = {"B", "KiB", "MiB", "GiB"};
  auto amount = static_cast<double>(bytes);
  std::size_t unit = 0;
  for (; amount >= 1024 && unit + 1 < std::size(kUnits); ++unit) amount /= 1024;
  return amount < 10 ? fmt::format("{:.3g} {}", amount, kUnits[unit]) : fmt::format("{:.0f} {}", amount, kUnits[unit]);
}

}  // namespace orrery
