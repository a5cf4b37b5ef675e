// Draws a card: its name, its state and as many of its parts as fit.
#pragma once

#include <string>

#include "view/scene/plan.h"

namespace orrery::scene {

inline constexpr double kCardPadding = 10, kCardHeightMin = 30;

// Below a rule at the bottom of the room, as many as fit. Returns their height.
double draw_settings(Sheet& sheet, std::span<const Text> settings, const Rect& room);

double width_wanted(const std::string& title, const Card& card);
double height_wanted(const std::string& title, const Card& card, double width);

// What the place shows: a node's card, a folded group's, or that of a replica set's leader.
Card card_of(const Place& place, const SceneGroup& group, const Content& content);
void draw_place(Sheet& sheet, const Place& place, const SceneGroup& group, const Content& content);
// For screen readers and tooltips.
std::string card_text(const std::string& title, const Card& card);

}  // namespace orrery::scene
