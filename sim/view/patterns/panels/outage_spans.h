// How the election and states panels show that a node is down or paused.
#pragma once

#include "view/patterns/panels/lane_parts.h"
#include "view/ribbon.h"
#include "view/timeline_axis.h"

namespace orrery::picture::panels {

// A pause is hatched over the node's state, which the node keeps.
inline void add_outages(Lane& lane, const Axis& axis, const std::vector<view::Outage>& outages, Band band) {
  for (const view::Outage& outage : outages) {
    if (outage.kind == view::Outage::Kind::absent) continue;
    const bool is_paused = outage.kind == view::Outage::Kind::paused;
    const Colour fill = is_paused ? Colour{Ink::text} : Colour{Ink::down, 0, 0.2};
    Shape* shape = axis.add_span(lane, outage.from, outage.to, band, fill, is_paused);
    if (shape == nullptr) continue;
    shape->text = is_paused ? "paused" : "down";
    shape->tip = shape->text + " since " + view::instantText(outage.from);
    shape->event = outage.event;
  }
}

}  // namespace orrery::picture::panels
