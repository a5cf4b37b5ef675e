#include "study/moves/instances.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/text/words.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/faults/read_faults.h"
#include "scenario/language/settings.h"

namespace orrery::moves {

namespace {

// Further nodes would be on neither side of a fault between named ones.
bool is_split_by_name(const YamlNode& root, const GroupSpec& group) {
  const auto names_member = [&](std::string_view side) {
    return std::ranges::any_of(words(side), [&](std::string_view word) {
      word = word.substr(0, word.find(','));
      return word != group.name && group_of_instance(word) == group.name;
    });
  };
  for (const YamlNode* fault : items_at(root, "faults"))
    for (const YamlEntry& entry : fault->entries)
      if (std::ranges::count_if(parts_between(entry.value.text, "->"), names_member) > 1) return true;
  return false;
}

bool is_paired_with(const YamlNode& root, const GroupSpec& group, const GroupSpec& other) {
  const YamlNode* beside = node_at_keys(root, {"system", group.name, "beside"});
  return (beside != nullptr && beside->text == other.name) ||
         std::ranges::any_of(group.values.calls(), [&](const Call& call) {
           return call.target == other.name && call.policies.form("balance").name == "own";
         });
}

SystemGraph::Groups with_paired_groups(const YamlNode& root, const GroupSpec& group) {
  SystemGraph::Groups paired{&group};
  for (std::size_t at = 0; at < paired.size(); ++at)
    for (const GroupSpec& other : system_of(group.values).groups())
      if (std::ranges::count(paired, &other) == 0 &&
          (is_paired_with(root, other, *paired[at]) || is_paired_with(root, *paired[at], other)))
        paired.push_back(&other);
  return paired;
}

}  // namespace

bool has_separate_stores(const GroupSpec& group) {
  return has_table(*group.kind) && executes_operations(group) &&
         replication_of(*group.kind) == StoreRole::Replication::none;
}

bool may_go_elsewhere(const Link& call) {
  return takes_policies(call) && call.call->policies.form("balance").name != "own" && !has_separate_stores(*call.to) &&
         (replication_of(*call.to->kind) != StoreRole::Replication::sets ||
          replica_set_size(*call.to->kind, call.to->values) > 1);
}

bool has_equal_endpoints(const Link& call) {
  return may_go_elsewhere(call) && call.to->count() > 1 && call.call->policies.form("balance").name != "leader" &&
         replication_of(*call.to->kind) != StoreRole::Replication::sets;
}

bool set_count(Draft& draft, const Site& site, const GroupSpec& group, std::int64_t count) {
  for (const GroupSpec* member : with_paired_groups(site.root, group)) {
    if (is_split_by_name(site.root, *member)) return false;
    if (member != &group && (member->kind->count.safer.empty() || executes_operations(*member))) return false;
    draft.set(*member, "count", std::to_string(count));
    // An autoscaler would remove the idle instances again.
    for (const std::string_view bound : {"deployment.autoscale.min", "deployment.autoscale.max"})
      if (member->values.has("deployment.autoscale") && member->values.integer(bound) < count)
        draft.set(*member, bound, std::to_string(count));
  }
  return true;
}

void pin_machine_faults(const Site& site, Change& change) {
  const std::vector<const YamlNode*> faults = items_at(site.root, "faults");
  for (std::size_t at = 0; at < faults.size(); ++at)
    for (const std::string_view verb : kMachineFaults) {
      const GroupSpec* group = system_of(site.group.values).find(text_at(*faults[at], verb));
      if (group == nullptr || group->count() > 1 ||
          std::ranges::count(change.overrides, fmt::format("system.{}.count", group->name),
                             &Overrides::value_type::first) == 0)
        continue;
      change.overrides.emplace_back(fmt::format("faults.{}.{}", fault_id(*faults[at], at), verb),
                                    fmt::format("{}-1", group->name));
      const std::string note =
          fmt::format("; the {} still hits only {}-1", verb == "isolate" ? "isolation" : verb, group->name);
      if (change.detail.find(note) == std::string::npos) change.detail += note;
    }
}

}  // namespace orrery::moves
