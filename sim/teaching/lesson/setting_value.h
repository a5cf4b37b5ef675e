// The value that a setting had in a recorded run.
#pragma once

#include <string>

#include "run/run_file/run_file.h"
#include "teaching/lesson/value.h"

namespace orrery::lesson {

// As the scenario, its variant and the overrides give it, or else the default. Throws Mistake.
Value setting_value(const run_file::Head& head, const std::string& path, Place place);

}  // namespace orrery::lesson
