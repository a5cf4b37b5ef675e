// Saves the places of cards in a scenario's text.
#pragma once

#include <span>

#include "scenario/document/yaml_edit.h"
#include "scenario/scenario.h"
#include "view/scene/scene.h"

namespace orrery::view {

// Sets these entries of `show.places`, clamped to the stage, and keeps the others.
EditedText withPlaces(const std::string& text, const CardPlaces& places);

// The centre for a new card: as near to the wish as possible, inside the stage, and clear of the other cards. If there
// is no such place, the one with the least overlap. All lengths are shares of the stage.
Vec2 freePlace(Vec2 wish, Vec2 size, std::span<const scene::Rect> cards);

}  // namespace orrery::view
