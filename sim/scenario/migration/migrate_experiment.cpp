#include <algorithm>
#include <map>
#include <set>
#include <span>

#include "base/core/value_text.h"
#include "base/text/ascii.h"
#include "base/text/words.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/expectations/condition_words.h"
#include "scenario/migration/other_files.h"
#include "scenario/migration/scenario_step.h"

namespace orrery::migration {

namespace {

// Adding 1 to "1 to 8 times 2" gives no such range, so its values are written out.
void expand_geometric_ranges(YamlNode& values) {
  std::vector<YamlNode> expanded;
  const std::vector<YamlNode> given = values.is_list() ? values.items : std::vector{values};
  for (const YamlNode& item : given) {
    std::vector<std::int64_t> numbers;
    for (const std::string_view half : unquoted_parts(item.text, " times "))
      for (const std::string_view part : unquoted_parts(half, half.contains("..") ? ".." : " to "))
        numbers.push_back(read_integer(ascii::trimmed(part)).value_or(0));
    if (numbers.size() != 3 || numbers[0] < 1 || numbers[0] > numbers[1] || numbers[2] < 2) {
      expanded.push_back(item);
      continue;
    }
    for (std::int64_t value = numbers[0];; value *= numbers[2]) {
      expanded.push_back(text_node(std::to_string(value), item.place));
      if (value > numbers[1] / numbers[2]) break;
    }
  }
  if (std::ranges::equal(expanded, given, {}, &YamlNode::text, &YamlNode::text)) return;
  const Place place = values.place;
  values = list_node(std::move(expanded));
  values.place = place;
}

class ExperimentStep {
 public:
  ExperimentStep(YamlNode& root, Respelling& respelling) : root_(root), respelling_(respelling), step_(respelling) {}

  void run(const std::string& directory) {
    learn_kinds(directory);
    if (YamlNode* set = node_below(root_, "set")) step_.migrate_changes(*set);
    for_each_below(root_, "vary", [&](YamlNode& factor) { migrate_factor(factor); });
    for (const char* key : {"measures", "histograms", "target"})
      for (const YamlNode* measure : items_at(root_, key))
        if (const auto parts = unquoted_parts(measure->text, " as "); parts.size() > 1) labels_.emplace(parts.back());
    for (const char* key : {"measures", "histograms"})
      for_each_below(root_, key, [&](YamlNode& measure) { step_.migrate_condition(measure); });
    for (const char* key : {"target", "minimise", "minimize", "maximise", "maximize"})
      for_each_below(root_, key, [&](YamlNode& node) { migrate_reference(node); });
    for_each_below(root_, "baseline", [&](YamlNode& level) { migrate_level(level, level.text); });
    for_each_below(root_, "published", [&](YamlNode& published) {
      for_each_below(published, "measure", [&](YamlNode& measure) { migrate_reference(measure); });
      for_each_below(published, "level", [&](YamlNode& level) { migrate_level(level, level.text); });
      for_each_below(published, "is", [&](YamlNode& bound) {
        if (const auto parts = unquoted_parts(bound.text, " times "); parts.size() == 2) migrate_level(bound, parts[1]);
      });
    });
  }

 private:
  void learn_kinds(const std::string& directory) {
    std::vector<const YamlNode*> names = items_at(root_, "scenario");
    for (const YamlNode* factor : items_at(root_, "vary")) {
      for (const YamlNode* name : items_at(*factor, "scenario")) names.push_back(name);
      for (const YamlEntry& entry : factor->entries)
        for (const YamlNode& value : entry.value.items) step_.learn_change(ScenarioStep::keys_of(entry.key), value);
    }
    for (const YamlNode* name : names) {
      const YamlNode scenario = named_scenario(directory, name->text);
      for (const YamlNode* variant : items_at(scenario, "variants")) step_.learn(scenario, text_at(*variant, "id"));
      step_.learn(scenario, text_at(root_, "variant"));
    }
  }

  void migrate_factor(YamlNode& factor) {
    for (YamlEntry& entry : factor.entries) {
      const std::string_view path = unquoted_parts(entry.key, " as ").front();
      const YamlPath keys = ScenarioStep::keys_of(path);
      const Rename* rename = step_.renamed_setting(keys);
      if (&entry == &factor.entries.front()) factors_.emplace_back(rename, path.size() < entry.key.size());
      if (!respelling_.change_key(factor, entry, step_.changes_in_path(path))) continue;
      if (rename != nullptr && rename->values == ValueChange::plus_one) expand_geometric_ranges(entry.value);
      for_each_below(factor, entry.key, [&](YamlNode& value) { ScenarioStep(step_).migrate_value(keys, value); });
    }
    if (factor.entries.size() == 1) add_settings_of_kinds(factor);
  }

  // The settings that a former kind implied change together with the kind.
  void add_settings_of_kinds(YamlNode& factor) {
    const std::string path(unquoted_parts(factor.entries.front().key, " as ").front());
    const std::vector<YamlNode> kinds = factor.entries.front().value.items;
    if (step_.kind_changes(path, "").empty()) return;
    for (const YamlNode& kind : kinds)
      for (const Override& change : step_.kind_changes(path, kind.text))
        if (change.first != path && factor.find(change.first) == nullptr) put(factor, change.first, list_node({}));
    for (std::size_t level = 0; level < kinds.size(); ++level) {
      const std::vector<Override> changes = step_.kind_changes(path, kinds[level].text);
      std::string& name = kind_levels_[kinds[level].text] = changes.front().second;
      factor.entries.front().value.items[level].text = name;
      for (YamlEntry& entry : std::span(factor.entries).subspan(1)) {
        const auto change = std::ranges::find(changes, entry.key, &Override::first);
        const std::string value =
            change != changes.end() ? change->second : unchanged_setting(kinds[level].text, entry.key);
        entry.value.items.push_back(value_node(value));
        name += " / " + value;
      }
    }
  }

  // A measure, a condition on one, or a cost that is made of settings. A user's label may look like an old metric.
  void migrate_reference(YamlNode& node) {
    const auto condition = split_condition(node.text);
    if (labels_.contains(std::string(condition ? condition->measure : node.text))) return;
    WordChanges changes;
    for (std::string_view rest = node.text; !rest.empty();) {
      const std::string_view term = rest.substr(0, rest.find_first_of(" +*()"));
      append(changes, step_.changes_in_path(term));
      rest.remove_prefix(std::min(term.size() + 1, rest.size()));
    }
    if (changes.empty()) step_.migrate_condition(node);
    respelling_.change_text(node, std::move(changes));
  }

  // A level is named by "VALUE", "FACTOR VALUE" or "PATH=VALUE" for each factor.
  void migrate_level(YamlNode& node, std::string_view level) {
    const std::vector<std::string_view> parts = unquoted_parts(level, ",");
    WordChanges changes;
    for (std::size_t i = 0; i < std::min(parts.size(), factors_.size()); ++i) {
      const auto [rename, has_label] = factors_[i];
      std::vector<std::string_view> given;
      for (const std::string_view side : unquoted_parts(parts[i], "="))
        for (const std::string_view word : words(side)) given.push_back(word);
      if (const auto kind = given.empty() ? kind_levels_.end() : kind_levels_.find(given.back());
          kind != kind_levels_.end())
        changes.push_back({given.back(), kind->second});
      if (rename == nullptr || given.empty()) continue;
      changes.push_back({given.back(), rename->converted(given.back())});
      const std::size_t last_key = rename->name.rfind('.') + 1;
      if (const std::string_view key = unquoted_parts(given.front(), ".").back();
          !has_label && given.size() > 1 && key == rename->old_name.substr(last_key))
        changes.push_back({key, std::string(rename->name.substr(last_key))});
    }
    respelling_.change_text(node, std::move(changes));
  }

  YamlNode& root_;
  Respelling& respelling_;
  ScenarioStep step_;
  std::vector<std::pair<const Rename*, bool>> factors_;  // of each factor's first path, and whether it has a label
  std::map<std::string, std::string, std::less<>> kind_levels_;  // their names, by the kind in format 1
  std::set<std::string> labels_;
};

}  // namespace

void migrate_experiment(YamlNode& root, const std::string& directory, Respelling& respelling) {
  ExperimentStep(root, respelling).run(directory);
}

}  // namespace orrery::migration
