// The patterns' diagrams and panels, sampled for the page.
#pragma once

#include <functional>
#include <vector>

#include "view/page/sampling.h"
#include "view/page/source.h"
#include "view/page/tables.h"

namespace orrery::page {

// The page zooms by itself, so it gets the distances between ticks for all its zooms: ascending, in nanoseconds.
std::vector<double> tick_steps(Duration length);

Json diagrams_json(const Source& source, ShapeTable& shapes);
Json panels_json(const Source& source, ShapeTable& shapes);

// The frame is valid until the next call.
using FrameAt = std::function<const run_file::Frame&(Instant)>;

Json diagram_frames_json(picture::DiagramSource& diagram, const Sampling& sampling, const FrameAt& frame_at,
                         ShapeTable& shapes);

struct PanelLayout {
  picture::Viewport viewport;  // of the details
  std::vector<std::pair<double, std::vector<picture::Lane>>> widths =
      {};  // the lanes for each width in pixels, ascending
};
// The last lanes of `layout` are the panel's latest.
Json panel_json(picture::PanelSource& panel, const PanelLayout& layout, const Sampling& sampling,
                const FrameAt& frame_at, ShapeTable& shapes);

}  // namespace orrery::page
