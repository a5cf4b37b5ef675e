#include "study/moves/catalogue.h"

#include <algorithm>

#include "scenario/document/yaml_nodes.h"
#include "scenario/language/settings.h"
#include "study/moves/instances.h"
#include "study/moves/spelling.h"

namespace orrery::moves {

const Move* find_move(std::string_view id) {
  const auto found = std::ranges::find(catalogue(), id, &Move::id);
  return found != catalogue().end() ? &*found : nullptr;
}

YamlNode tree_of(const Scenario& scenario) {
  return tree_as_run(parse_map(scenario.source).value_or(empty_map()), scenario.variant, scenario.overrides);
}

std::vector<Change> changes_at(const Move& move, const Site& site) {
  std::vector<Change> changes;
  for (Change& change : move.changes(site))
    if (respell(site.root, change.overrides)) changes.push_back(std::move(change));
  for (Change& change : changes) pin_machine_faults(site, change);
  return changes;
}

std::vector<Offer> offers_for(const Scenario& scenario, const Figures& figures) {
  const YamlNode root = tree_of(scenario);
  std::vector<Offer> offers;
  const auto offer = [&](const Move& move, const GroupSpec& group, const Link* call) {
    for (Change& change : changes_at(move, {root, group, call, figures}))
      offers.push_back({std::move(change), &move, group.name, call != nullptr ? call->to->name : ""});
  };
  for (const Move& move : catalogue())
    for (const Group& member : scenario.groups) {
      const GroupSpec& group = spec_of(member.values);
      if (move.place == Move::Place::group) offer(move, group, nullptr);
      for (const Link& link : group.links)
        if (move.place == Move::Place::call && link.call != nullptr) offer(move, group, &link);
    }
  return offers;
}

}  // namespace orrery::moves
