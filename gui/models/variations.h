// What an experiment on a scenario can vary and measure, with values to begin with.
#pragma once

#include <string>
#include <vector>

#include "builder/part_form.h"
#include "scenario/scenario.h"

namespace orrery::gui {

struct Variation {
  std::string label, path;
  std::string values = {};  // as `--vary` takes them
  std::string range = {};   // wider and finer, for a search; empty unless the setting is a number
};

// The knobs, and then every other setting of the groups, calls and faults. `root` is as from treeOf().
std::vector<Variation> variationsOf(const YamlNode& root, const std::vector<Knob>& knobs);
bool canVary(const PartForm& form, const SettingField& field);

// The field's value with one number moved to the next round value; `direction` is 1 or -1. That number is the first
// that ends at or after `cursor`, which moves to its start. Empty if the value has no such number.
std::string steppedValue(const SettingField& field, int direction, int& cursor);

struct Target {
  std::string label;
  std::vector<std::string> conditions;  // as `--target` takes them
};
// For a capacity search: the scenario's bounds on metrics, together and each alone, and two usual ones.
std::vector<Target> targetsOf(const Scenario& scenario);

}  // namespace orrery::gui
