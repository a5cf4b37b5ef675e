// One moment of a run as a picture for slides and papers: its headline, scene and timeline.
#pragma once

#include <span>
#include <string>

#include "run/run_file/run_file.h"

namespace orrery {

// `others` are drawn as dashed lines on the timeline. May throw SqliteError.
std::string moment_svg(const run_file::RunFile& file, Instant time, std::span<const run_file::RunFile> others = {});

}  // namespace orrery
