#include "scenario/reference/shelves.h"

#include "scenario/reference/catalog.h"

namespace orrery::reference {
namespace {

Shelf empty_shelf(const std::string& folder) {
  if (folder == "composed") return {folder, "All eight together", "One order crosses a shop"};
  if (folder == "deployment") return {folder, "Deployments", "Probes, limits and scaling"};
  if (folder == "experiments") return {folder, "Experiments", "Published results, rerun"};
  const Pattern* pattern = find_pattern(folder);
  if (pattern == nullptr || pattern->explanation.title.empty()) return {folder, folder};
  const Explanation& text = pattern->explanation;
  return {folder, std::string(text.title.substr(0, text.title.find(':'))), std::string(text.does), &text};
}

}  // namespace

Entries scenarios_in_teaching_order() {
  Entries scenarios = pointers_to(library_scenarios());
  std::ranges::stable_sort(scenarios, {}, &Entry::order);
  return scenarios;
}

const std::vector<Shelf>& shelves() {
  static const std::vector<Shelf> all = [] {
    std::vector<Shelf> made;
    for (const Entry* scenario : scenarios_in_teaching_order()) {
      const std::string folder = scenario->name.substr(0, scenario->name.find('/'));
      const auto known = std::ranges::find(made, folder, &Shelf::name);
      (known != made.end() ? *known : made.emplace_back(empty_shelf(folder))).scenarios.push_back(scenario);
    }
    return made;
  }();
  return all;
}

const Entry* scenario_after(std::string_view name) {
  for (const Shelf& shelf : shelves())
    for (std::size_t i = 1; i < shelf.scenarios.size(); ++i)
      if (shelf.scenarios[i - 1]->name == name) return shelf.scenarios[i];
  return nullptr;
}

}  // namespace orrery::reference
