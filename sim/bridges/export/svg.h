// Renders shapes as SVG, with real text, in the light theme.
#pragma once

#include <string>
#include <string_view>

#include "view/picture.h"

namespace orrery {

// A whole file. Moving shapes stand where they are at `time`. The diagram's summary is the file's description.
std::string svg_of(const picture::Diagram& diagram, Instant time, std::string_view title = {});

}  // namespace orrery
