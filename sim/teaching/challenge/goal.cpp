#include "teaching/challenge/goal.h"

#include <algorithm>

#include "scenario/document/yaml_nodes.h"
#include "scenario/editing/knob_values.h"
#include "teaching/challenge/normal_form.h"
#include "teaching/challenge/quantities.h"
#include "teaching/challenge/trees.h"

namespace orrery::challenge {

namespace {

// It bounds the work for a text with very many groups.
constexpr int kCandidatesMax = 8;

// Manifests are translated in the expanded tree, so every setting that names the group is found there.
Goal with_exchange(const Goal& goal, const std::string& one, const std::string& other) {
  Names exchange, all = goal.names;
  exchange.exchange(one, other);
  all.exchange(one, other);
  return Goal(exchange.given(goal.expanded), std::move(all));
}

}  // namespace

Goal::Goal(YamlNode wanted, Names own_names)
    : names(std::move(own_names)), tree(std::move(wanted)), normal(normal_form(tree)) {
  Reporter unread;
  expanded = expanded_tree(tree, unread);
}

bool Goal::has(const Spot& spot) const { return has_spot(normal, spot); }

std::string Goal::value(const std::string& path, const Setting& setting) const {
  return editing::givenValue(tree, path).value_or(value_or_default(expanded, path, setting));
}

void Goal::copy_value_to(YamlNode& other, const YamlPath& keys) const {
  copy_value(other, tree, keys);
  if (differ_at(tree, expanded, keys) && differ_at(normal_form(other), normal, keys)) copy_value(other, expanded, keys);
}

std::shared_ptr<const Goal> with_best_names(std::shared_ptr<const Goal> goal, const YamlNode& normal,
                                            const std::vector<std::string>& added) {
  for (auto name = added.begin(); name != added.end(); ++name) {
    const std::shared_ptr<const Goal> before = goal;
    const YamlNode* groups = child(before->normal, "system");
    if (groups == nullptr) break;
    int candidates = 0;
    for (const YamlEntry& group : groups->entries) {
      const bool is_unclaimed = !has_spot(normal, {group.key}) || std::count(name + 1, added.end(), group.key) > 0;
      if (!is_unclaimed || editing::kindOfGroup(before->expanded, group.key) != editing::kindOfGroup(normal, *name))
        continue;
      if (++candidates > kCandidatesMax) break;
      Goal renamed = with_exchange(*before, *name, group.key);
      if (distance(normal, renamed.normal) < distance(normal, goal->normal))
        goal = std::make_shared<const Goal>(std::move(renamed));
    }
  }
  return goal;
}

}  // namespace orrery::challenge
