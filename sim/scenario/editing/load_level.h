// The load that a scenario's clients offer, as one number that a slider can scale.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "scenario/document/yaml_edit.h"
#include "scenario/scenario.h"

namespace orrery::editing {

struct LoadLevel {
  double amount = 0;               // proportional to the load; 0 if there is none to scale
  std::string text = {};           // "300/s and 12 users"
  bool follows_responses = false;  // some clients send a request only after the response to the previous one
};

// With a `factor`, it is the level that withLoadScaled() gives.
LoadLevel loadLevelOf(const Scenario& scenario, double factor = 1);
// The scenario's text with every arrival rate, burst size and number of closed-loop users multiplied.
EditedText withLoadScaled(const Scenario& scenario, double factor);
// The same change as overrides, each a path and a value.
std::vector<std::pair<std::string, std::string>> loadOverrides(const Scenario& scenario, double factor);

}  // namespace orrery::editing
