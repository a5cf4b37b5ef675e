#include "teaching/challenge/offers.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/text/quoted.h"
#include "study/moves/catalogue.h"
#include "teaching/challenge/trees.h"

namespace orrery::challenge {

namespace {

bool adds_instances(const Part& part) { return part.id == "more-instances"; }

bool may_set(const Challenge& challenge, const Part& part, const Spot& spot, const std::string& path) {
  const YamlPath keys = keys_from_path(path);
  if (keys.size() < 2 || keys.front() != "system") return false;
  const std::string key = keys.size() > 2 ? keys[2] : "";
  // Machines have their own price, so a part on a line does not bring them.
  if (key == "count" && !spot.target.empty()) return false;
  if (is_capacity(part) && std::ranges::count(challenge.settings, path, &OpenSetting::path) > 0) return false;
  // A fixed group still follows a change at a group that it calls.
  return !is_fixed(challenge, part, keys[1]) || (keys[1] != spot.group && (key == "calls" || key == "handles"));
}

std::vector<Choice> offers_at(const Challenge& challenge, const Part& part, const moves::Site& site) {
  const Spot spot{site.group.name, site.call != nullptr ? site.call->to->name : ""};
  if (!part.spots.empty() && std::ranges::count(part.spots, spot) == 0) return {};
  std::vector<Choice> offers;
  for (moves::Change& change : moves::changes_at(*part.move, site))
    if (std::ranges::all_of(change.overrides,
                            [&](const auto& one) { return may_set(challenge, part, spot, one.first); }))
      offers.push_back({spot, std::move(change.detail), std::move(change.overrides)});
  return offers;
}

const Group* group_named(const System& system, const std::string& name) {
  const auto found = std::ranges::find(system.scenario.groups, name, &Group::name);
  return found != system.scenario.groups.end() ? &*found : nullptr;
}

// The author's part makes the same change at each of its places.
std::vector<Choice> own_offers(const System& system, const Part& part) {
  const auto changed = overridden(system.tree, part.overrides);
  if (!changed || distance(*changed, system.tree) == 0) return {};
  std::vector<Choice> offers;
  for (const Spot& spot : part.spots)
    if (has_spot(system.tree, spot)) offers.push_back({spot, Placed{&part, spot}.text(), part.overrides});
  return offers;
}

}  // namespace

System system_from(YamlNode tree) {
  auto scenario = load_tree(tree);
  ORRERY_CHECK(scenario.has_value(), "a design to be a valid scenario");
  return {std::move(tree), *std::move(scenario)};
}

std::vector<Choice> offers_of(const Challenge& challenge, const System& system, const Part& part) {
  if (part.move == nullptr) return own_offers(system, part);
  const moves::Figures estimated;
  std::vector<Choice> offers;
  const auto offer = [&](const GroupSpec& group, const Link* call) {
    std::ranges::copy(offers_at(challenge, part, {system.tree, group, call, estimated}), std::back_inserter(offers));
  };
  for (const Group& member : system.scenario.groups) {
    const GroupSpec& group = spec_of(member.values);
    if (part.move->place == moves::Move::Place::group) offer(group, nullptr);
    for (const Link& link : group.links)
      if (part.move->place == moves::Move::Place::call && link.call != nullptr) offer(group, &link);
  }
  return offers;
}

bool is_capacity(const Part& part) {
  return part.move != nullptr && (adds_instances(part) || part.id == "more-workers");
}

std::int64_t capacity_of(const System& system, const Part& part, const std::string& group) {
  const Group* found = group_named(system, group);
  ORRERY_CHECK(found != nullptr && is_capacity(part), "capacity to be offered at a group");
  return adds_instances(part) ? found->count : found->values.integer("workers");
}

std::int64_t unit_of(const Part& part, std::int64_t first) { return adds_instances(part) ? 1 : first; }

std::int64_t machines_of(const System& system, const Placed& placed) {
  const Group* group = group_named(system, placed.spot.group);
  return group != nullptr && is_capacity(*placed.part) && !adds_instances(*placed.part) ? group->count : 1;
}

bool is_fixed(const Challenge& challenge, const Part& part, const std::string& group) {
  return std::ranges::count(challenge.fixed, group) > 0 && std::ranges::count(part.spots, group, &Spot::group) == 0;
}

Spot spot_of_path(const std::string& path) {
  const YamlPath keys = keys_from_path(path);
  if (keys.size() < 2 || keys.front() != "system") return {};
  return {keys[1], keys.size() > 3 && keys[2] == "calls" ? keys[3] : ""};
}

}  // namespace orrery::challenge
