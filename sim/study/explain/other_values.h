// The values that are worth trying for a setting. They follow from its type, its default and its range.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/core/parameters.h"

namespace orrery::explain {

struct OtherValue {
  enum class Direction : std::uint8_t { to_default, other, up, down };
  std::string text;
  Direction direction = Direction::other;
};

// Each is valid, and differs from `now`, which is "none" for an unset value. A quantity is multiplied and divided by
// four, within its range. An unset quantity has no scale, and an absent section needs a move, so they get no values.
// Of many forms, only the default and the example's form are tried.
std::vector<OtherValue> other_values(const Parameter& setting, std::string_view now);

// `up` or `down` for a quantity, where "none" is no limit at all; otherwise `other`.
OtherValue::Direction direction_of(const Parameter& setting, std::string_view from, std::string_view to);

}  // namespace orrery::explain
