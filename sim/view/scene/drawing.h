// The layers of the scene that lie between the cards.
#pragma once

#include <optional>
#include <span>

#include "view/scene/plan.h"

namespace orrery::scene {

// The share of its way that a message travels before a cut without a fence stops it.
inline constexpr double kWayToWall = 0.75;

// A wall that is drawn as a closed line around the cards of its smaller side.
struct Fence {
  struct Label {
    Rect area;
    Text text;
    std::size_t group;
  };
  const Wall* wall = nullptr;
  std::vector<Polyline> outlines = {};  // none if no card is wholly on that side
  std::vector<Label> labels = {};
};

struct Drawing {
  Sheet& sheet;
  const Survey& survey;
  const Plan& plan;
  const Content& content;
  Instant time;
  const Overlay& overlay;
  bool shows_hidden = false;
  std::vector<Fence> fences = {};
};

// The grounds of zones and open groups.
void draw_grounds(const Drawing& drawing);
// It comes first, so that the other layers keep their texts off the fences.
std::vector<Fence> draw_fences(const Drawing& drawing);
// The tint and the labels of each fence, above the cards.
void draw_sides(const Drawing& drawing);
// Lines with their measured traffic, breakers and cuts.
void draw_links(const Drawing& drawing);
void draw_transfers(const Drawing& drawing);
// Those in flight, or the hops of the overlay.
void draw_messages(const Drawing& drawing);

// Where the line to another group meets this one now. Traffic of running nodes keeps away from cards that are down,
// and from those of the `avoided` nodes.
Rect joint_area(const Drawing& drawing, std::size_t group, std::size_t other, std::span<const NodeId> avoided = {});

// The wall surrounds cards of this group. Otherwise it only cuts links, and is drawn on them.
bool is_fence(const Drawing& drawing, const Wall& wall, const SceneGroup& group);
// The cards of all these nodes are inside the wall's fence. No node is hidden.
bool are_fenced_in(const Drawing& drawing, const Wall& wall, std::span<const NodeId> nodes);
// How far messages travel on the way until a fence stops them.
std::optional<double> distance_to_fence(const Drawing& drawing, const Polyline& way, std::span<const NodeId> from,
                                        std::span<const NodeId> to);
// No message passes from any of these nodes to any of those.
bool is_walled(const Content& content, std::span<const NodeId> from, std::span<const NodeId> to);

}  // namespace orrery::scene
