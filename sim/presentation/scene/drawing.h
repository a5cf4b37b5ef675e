// The layers of the scene that lie between the cards.
#pragma once

#include <span>

#include "presentation/scene/plan.h"

namespace orrery::scene {

struct Drawing {
  Sheet& sheet;
  const Survey& survey;
  const Plan& plan;
  const Content& content;
  Instant time;
  const Overlay& overlay;
  bool shows_hidden = false;
};

// The ground of each open group, and partitions as walls with tinted sides.
void draw_grounds(const Drawing& drawing);
// Lines with their measured traffic, breakers and cuts.
void draw_links(const Drawing& drawing);
void draw_transfers(const Drawing& drawing);
// Those in flight, or the hops of the overlay.
void draw_messages(const Drawing& drawing);

// The part of a way from the node up to the wall that stops it.
Polyline up_to_wall(const Drawing& drawing, NodeId from, const Polyline& way);
// No message passes from any of these nodes to any of those.
bool is_walled(const Content& content, std::span<const NodeId> from, std::span<const NodeId> to);

}  // namespace orrery::scene
