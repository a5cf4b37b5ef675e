// The name and the unit that a user gives to a factor: `system.api.workers as pool size (threads)`.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include <tl/expected.hpp>

#include "study/experiment/experiment.h"
#include "study/experiment/planning/values.h"

namespace orrery::experiment {

struct LabelledPath {
  std::string path;
  std::string name = {}, unit = {};  // may be empty
};
// Reads "PATH [as NAME [(UNIT)]]". The error is a phrase.
tl::expected<LabelledPath, std::string> read_labelled_path(std::string_view text);

// The values as positions on an axis, in the user's unit if there is one. Plain numbers can have any unit. Quantities
// are converted to it, and a rate may name what it counts: "requests/min". Nothing if the values are not numbers, or
// cannot be expressed in that unit.
std::optional<NumericValues> axis_values(const Dimension& factor);

// "8 threads" for a plain number whose factor has a unit. Any other value is unchanged.
std::string value_with_unit(const Dimension& factor, std::size_t value);

}  // namespace orrery::experiment
