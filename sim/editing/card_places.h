// Saves the places of cards in a scenario's text.
#pragma once

#include "scenario/document/yaml_edit.h"
#include "scenario/scenario.h"

namespace orrery::gui {

// Sets these entries of `show.places`, clamped to the stage, and keeps the others.
EditedText withPlaces(const std::string& text, const CardPlaces& places);

}  // namespace orrery::gui
