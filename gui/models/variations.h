// What an experiment on a scenario can vary and measure, with values to begin with.
#pragma once

#include <string>
#include <vector>

#include "scenario/editing/stepped_value.h"
#include "scenario/scenario.h"
#include "study/builder/part_form.h"

namespace orrery::gui {

struct Variation {
  std::string label, path;
  std::string values = {};  // as `--vary` takes them
  std::string range = {};   // wider and finer, for a search; empty unless the setting is a number
};

// The knobs, and then every other setting of the groups, calls and faults. `root` is as from treeOf().
std::vector<Variation> variationsOf(const YamlNode& root, const std::vector<Knob>& knobs);
bool canVary(const builder::PartForm& form, const editing::SettingField& field);
// Whether the values, as `--vary` takes them, are numbers of one unit.
bool areNumbers(const std::string& values, const std::string& path);

struct Target {
  std::string label;
  std::vector<std::string> conditions;  // as `--target` takes them
};
// The scenario's bounds on metrics, together and each alone, and two usual ones.
std::vector<Target> targetsOf(const Scenario& scenario);
// As `--target` takes it.
std::string conditionOf(const Expectation& expectation);

// The figures to offer for an objective or a bound, without bounds of their own. There is at least one.
std::vector<Expectation> goalFiguresOf(const Scenario& scenario);
bool isHigherBetter(const Expectation& figure);

}  // namespace orrery::gui
