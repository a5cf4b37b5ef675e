#include "editing/card_places.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

namespace orrery::gui {

EditedText withPlaces(const std::string& text, const CardPlaces& places) {
  const auto percent = [](double share) { return std::round(1000 * std::clamp(share, 0.0, 1.0)) / 10; };
  EditedText edited = text;
  for (const auto& [group, at] : places)
    if (edited)
      edited = with_yaml_value(*edited, {"show", "places", group},
                               fmt::format("{:g}% {:g}%", percent(at.first), percent(at.second)));
  return edited;
}

}  // namespace orrery::gui
