// Describes a moment of a run as a lesson's stop.
#pragma once

#include <string>

#include "run/run_file/frame.h"

namespace orrery::lesson {

// Flow YAML for `stop:`, relative to the latest event of the story: "{ event: became_leader, of: server-2, nth: 2 }".
std::string stop_text(const run_file::RunFile& file, const run_file::Frame& frame);

}  // namespace orrery::lesson
