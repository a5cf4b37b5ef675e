#include "scenario/checks/idle_report.h"

#include <algorithm>
#include <set>

#include "base/text/words.h"
#include "scenario/language/stored_settings.h"

namespace orrery {

namespace {

// Whether one of the two paths lies within the other.
bool need_overlaps(std::string_view need, const std::vector<std::string>& path) {
  const std::vector<std::string_view> keys = parts_between(need, ".");
  for (std::size_t i = 0; i < std::min(keys.size(), path.size()); ++i)
    if (keys[i] != "*" && keys[i] != path[i]) return false;
  return true;
}

bool is_adjustable(const ConditionalSetting& setting, const Adjustments& adjustments) {
  return std::ranges::any_of(setting.needs, [&](const std::string& need) {
    return std::ranges::any_of(adjustments.paths, [&](const auto& path) { return need_overlaps(need, path); });
  });
}

}  // namespace

std::vector<Place> report_idle_settings(LoadContext& load, const Adjustments& adjustments) {
  const std::set<Place> of_products(load.product_settings.begin(), load.product_settings.end());
  // One setting of a product can stand for several of Orrery's, and needs an effect in only one.
  const auto key_of = [&](const ConditionalSetting& one) {
    return std::pair(one.place, of_products.contains(one.place) ? std::string_view() : one.name);
  };
  std::set<std::pair<Place, std::string_view>> settled, excused;
  for (const ConditionalSetting& setting : load.conditional) {
    if (setting.problem.empty())
      settled.insert(key_of(setting));
    else if (setting.is_tolerated || of_products.contains(setting.place) || is_adjustable(setting, adjustments))
      excused.insert(key_of(setting));
  }
  std::vector<Place> refused;
  for (const ConditionalSetting& setting : load.conditional) {
    if (!settled.insert(key_of(setting)).second) continue;
    if (!excused.contains(key_of(setting))) {
      refuse_unless_stored(load, setting.place, setting.problem);
      if (!load.is_stored) refused.push_back(setting.place);
    } else if (!adjustments.has_overrides || setting.place.source != 0) {
      load.reporter.warning(setting.place, setting.problem);
    }
  }
  return refused;
}

}  // namespace orrery
