#include "study/trials/options.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/text/shell_word.h"

namespace orrery::trials {

std::string option_of(const Overrides& overrides) {
  std::string text;
  for (const auto& [path, value] : overrides)
    text += fmt::format("{}--set {}", text.empty() ? "" : " ", shell_word(fmt::format("{}={}", path, value)));
  return text;
}

Overrides followed_by(Overrides first, const Overrides& second) {
  for (const auto& one : second)
    if (std::ranges::count(first, one) == 0) first.push_back(one);
  return first;
}

bool has_nemesis(const Scenario& scenario) { return scenario.nemesis && scenario.nemesis->values.boolean("enabled"); }

Overrides without_faults(const Scenario& scenario) {
  Overrides overrides;
  for (const Fault& fault : scenario.faults)
    if (fault.is_enabled) overrides.emplace_back(fmt::format("faults.{}.enabled", fault.id), "false");
  if (has_nemesis(scenario)) overrides.emplace_back("nemesis.enabled", "false");
  return overrides;
}

std::string new_fault_path(const Scenario& scenario, std::string_view id) {
  std::string unused(id);
  for (int number = 2; std::ranges::count(scenario.faults, unused, &Fault::id) > 0; ++number)
    unused = fmt::format("{}-{}", id, number);
  return "faults." + unused;
}

}  // namespace orrery::trials
