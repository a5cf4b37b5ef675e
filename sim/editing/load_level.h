// The load that a scenario's clients offer, as one number that a slider can scale.
#pragma once

#include <string>

#include "scenario/document/yaml_edit.h"
#include "scenario/scenario.h"

namespace orrery::gui {

struct LoadLevel {
  double amount = 0;      // proportional to the load; 0 if there is none to scale
  std::string text = {};  // "300/s and 12 users"
};

LoadLevel loadLevelOf(const Scenario& scenario);
// The scenario's text with every arrival rate, burst size and number of closed-loop users multiplied.
EditedText withLoadScaled(const Scenario& scenario, double factor);

}  // namespace orrery::gui
