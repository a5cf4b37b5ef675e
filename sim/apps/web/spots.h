// Where the cards and lines of a scene are, in shares of its size, for spots.js.
#pragma once

#include <functional>

#include "apps/web/handlers.h"
#include "view/scene/scene.h"

namespace orrery::web {

// The centre and the size of each group.
Json areas_json(const std::map<std::string, scene::Rect>& areas, view::Vec2 size);
// The `cards` as they are drawn, in the same format, and the `lines` between groups.
Json spots_json(const picture::Diagram& scene, const std::function<std::string(NodeId)>& group_of);

}  // namespace orrery::web
