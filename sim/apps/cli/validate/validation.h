// What `orrery validate` finds in one file.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "apps/cli/common/exit_code.h"
#include "base/input/recognised_input.h"

namespace orrery::cli {

struct Validation {
  std::string name;
  ExitCode code = ExitCode::held;
  std::string messages = {};      // errors and warnings as text to show, with its final newline
  std::string_view counted = {};  // what a valid file has `count` of, such as "steps"
  std::uint64_t count = 0;
  std::vector<RecognisedInput> inputs = {};
  // The grades of a challenge's start and solutions, as lines to show and as a JSON array.
  std::string grades_text = {}, grades_json = {};
};

using ReportValidation = std::function<void(const Validation&)>;

}  // namespace orrery::cli
