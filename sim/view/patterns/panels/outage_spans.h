// How the election and states panels show that a node is down or paused.
#pragma once

#include "presentation/patterns/panels/lane_parts.h"
#include "presentation/ribbon.h"
#include "presentation/timeline_axis.h"

namespace orrery::picture::panels {

// A pause is hatched over the node's state, which the node keeps.
inline void add_outages(Lane& lane, const Axis& axis, const std::vector<gui::Outage>& outages, Band band) {
  for (const gui::Outage& outage : outages) {
    if (outage.kind == gui::Outage::Kind::absent) continue;
    const bool is_paused = outage.kind == gui::Outage::Kind::paused;
    const Colour fill = is_paused ? Colour{Ink::text} : Colour{Ink::down, 0, 0.2};
    Shape* shape = axis.add_span(lane, outage.from, outage.to, band, fill, is_paused);
    if (shape == nullptr) continue;
    shape->text = is_paused ? "paused" : "down";
    shape->tip = shape->text + " since " + gui::instantText(outage.from);
    shape->event = outage.event;
  }
}

}  // namespace orrery::picture::panels
