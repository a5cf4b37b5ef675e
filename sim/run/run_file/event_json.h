// An event as `orrery log --json` and the JSON Lines export write it.
#pragma once

#include <string>
#include <string_view>

#include "run/run_file/run_file.h"

namespace orrery {

// The event as one JSON object without a newline; `text` is its sentence.
std::string event_json(const run_file::RunFile& run, const run_file::Event& event, std::string_view text);

}  // namespace orrery
