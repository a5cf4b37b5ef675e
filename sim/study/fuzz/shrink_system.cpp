// The step that removes groups and instances of clients.
#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/core/value_text.h"
#include "base/text/words.h"
#include "patterns/registry.h"
#include "scenario/document/yaml_nodes.h"
#include "study/fuzz/shrink_steps.h"

namespace orrery::fuzz {

namespace {

const YamlNode& system_node(const Draft& draft) { return draft.root.find("system")->value; }

std::int64_t count_in(const Draft& draft, const std::string& group) {
  return read_integer(text_at(system_node(draft).find(group)->value, "count")).value_or(1);
}

// 0 if the word is no instance of the group.
std::int64_t instance_number(std::string_view word, const std::string& group) {
  if (!word.starts_with(group + "-")) return 0;
  return read_integer(word.substr(group.size() + 1)).value_or(0);
}

// Faults that name a removed instance move to a remaining one, if possible one that no fault names.
void move_faults(Draft& draft, const std::string& group, std::int64_t count) {
  std::set<std::int64_t> named;
  for (const YamlNode& fault : draft.faults)
    for (const YamlEntry& entry : fault.entries)
      for (const std::string_view word : words(entry.value.text)) named.insert(instance_number(word, group));
  std::map<std::int64_t, std::int64_t> moved;
  std::int64_t free = count;
  for (auto number = named.upper_bound(count); number != named.end(); ++number) {
    while (free > 0 && named.contains(free)) --free;
    moved[*number] = free > 0 ? free-- : count;
  }
  for (YamlNode& fault : draft.faults)
    for (YamlEntry& entry : fault.entries) {
      if (!entry.value.is_text() || entry.key == "id") continue;
      std::vector<std::string> changed;
      for (const std::string_view word : words(entry.value.text)) {
        const auto target = moved.find(instance_number(word, group));
        changed.push_back(target == moved.end() ? std::string(word) : fmt::format("{}-{}", group, target->second));
      }
      entry.value.text = fmt::format("{}", fmt::join(changed, " "));
    }
}

// A sidecar goes with its client.
Draft with_count(Draft draft, const std::string& group, std::int64_t count) {
  for (YamlEntry& entry : draft.root.find("system")->value.entries) {
    if (entry.key != group && text_at(entry.value, "beside") != group) continue;
    if (count == 1)
      erase(entry.value, "count");
    else
      put(entry.value, "count", text_node(std::to_string(count)));
    move_faults(draft, entry.key, count);
  }
  return draft;
}

std::vector<std::string> client_groups(const Draft& draft) {
  std::vector<std::string> names;
  for (const YamlEntry& group : system_node(draft).entries) {
    const NodeKind* kind = group.value.is_map() ? find_node_kind(text_at(group.value, "kind")) : nullptr;
    if (kind != nullptr && kind->has_operations) names.push_back(group.key);
  }
  return names;
}

std::vector<Draft> smaller_groups(const Draft& draft, const std::string& group) {
  const std::int64_t count = count_in(draft, group);
  std::vector<Draft> candidates;
  for (const std::int64_t smaller :
       std::set<std::int64_t>{1, 2, 3, count / 4, count / 2, count - 3, count - 2, count - 1})
    if (smaller >= 1 && smaller < count && (count <= 12 || smaller <= count / 2))
      candidates.push_back(with_count(draft, group, smaller));
  return candidates;
}

}  // namespace

bool reduce_system(Trials& trials) {
  if (!trials.can_resize()) return false;
  bool is_changed = false;
  for (const std::string& group : client_groups(trials.best())) {
    Draft without = trials.best();
    erase(without.root.find("system")->value, group);
    forget_accepted_at(without, group);
    if (trials.adopt({without})) {
      is_changed = true;
      continue;
    }
    for (;;) {
      const std::vector<Draft> candidates = smaller_groups(trials.with_more_time(trials.best()), group);
      if (candidates.empty()) break;
      // Fewer nodes change the timing, so the smallest group also gets a try with the faults aimed anew.
      if (!trials.adopt({candidates.front()}) && !adopt_retimed(trials, candidates.front()) &&
          !trials.adopt(candidates))
        break;
      is_changed = true;
      cut_run(trials);
    }
  }
  return is_changed;
}

}  // namespace orrery::fuzz
