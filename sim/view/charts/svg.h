// Renders shapes as SVG, with real text, in the light theme.
#pragma once

#include <string>
#include <string_view>

#include "view/picture.h"

namespace orrery {

// A whole file. Moving shapes stand where they are at `time`. The diagram's summary is the file's description.
std::string svg_of(const picture::Diagram& diagram, Instant time, std::string_view title = {});

// A file that can also stand in a page. The summary is its title, and each part (see `add_part`) is a group with a
// tooltip. Empty for a chart without shapes.
std::string chart_svg(const picture::Diagram& chart);

}  // namespace orrery
