// The layers of the scene that lie between the cards.
#pragma once

#include <span>

#include "presentation/scene/plan.h"

namespace orrery::scene {

// The share of its way that a message travels before a wall stops it.
inline constexpr double kWayToWall = 0.75;

struct Drawing {
  Sheet& sheet;
  const Survey& survey;
  const Plan& plan;
  const Content& content;
  Instant time;
  const Overlay& overlay;
  bool shows_hidden = false;
};

// The grounds of zones and open groups.
void draw_grounds(const Drawing& drawing);
// The wall around the smaller side of each partition, which also tints the cards there.
void draw_fences(const Drawing& drawing);
// Lines with their measured traffic, breakers and cuts.
void draw_links(const Drawing& drawing);
void draw_transfers(const Drawing& drawing);
// Those in flight, or the hops of the overlay.
void draw_messages(const Drawing& drawing);

// The wall surrounds cards of this group. Otherwise it only cuts links, and is drawn on them.
bool is_fence(const Drawing& drawing, const Wall& wall, const SceneGroup& group);
// No message passes from any of these nodes to any of those.
bool is_walled(const Content& content, std::span<const NodeId> from, std::span<const NodeId> to);

}  // namespace orrery::scene
