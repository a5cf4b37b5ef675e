// Keeps the cards in their places when groups or links change, which would otherwise rearrange the whole scene.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "view/actions/card_places.h"

namespace orrery::builder {

// By group, in shares of the stage.
using CardAreas = std::map<std::string, scene::Rect>;

// The edited text with `show.places` for the cards that are shown, and without those of removed groups. The first new
// group gets the free place nearest to `wish`, and any other one a free place near the groups that it is linked with.
// Nothing is added if both texts have the same groups and links.
EditedText withCardsKept(const std::string& before, const std::string& edited, CardAreas shown,
                         std::optional<view::Vec2> wish = {});

}  // namespace orrery::builder
