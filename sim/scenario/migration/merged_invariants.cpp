#include "scenario/migration/merged_invariants.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "scenario/document/yaml_nodes.h"
#include "scenario/expectations/condition_words.h"
#include "scenario/migration/scenario_step.h"

namespace orrery::migration {

namespace {

// An old invariant, and the kind of the groups at which it was checked.
constexpr std::pair<std::string_view, std::string_view> kOldScopes[] = {
    {"all-handled", "event-handler"},      {"all-relayed", "relay"},
    {"all-shown", "read-model"},           {"at-least-once-delivery", "consumer"},
    {"at-most-once-delivery", "consumer"}, {"commands-once", "event-store"},
    {"none-left-out", "subscriber"},       {"once-over-moves", "shard"}};

// The paths that the variants change.
std::vector<YamlPath> varied_paths(const YamlNode& root) {
  std::vector<YamlPath> paths;
  for (const YamlNode* variant : items_at(root, "variants"))
    if (const YamlNode* set = child(*variant, "set"))
      for (const YamlEntry& change : set->entries) paths.push_back(ScenarioStep::keys_of(change.key));
  return paths;
}

// "page and search": the groups of the old invariant's kind that every variant has.
std::string old_scope_of(std::string_view invariant, const YamlNode& root) {
  const auto* old = std::ranges::find(kOldScopes, invariant, [](const auto& row) { return row.first; });
  const YamlNode* system = child(root, "system");
  if (old == std::end(kOldScopes) || system == nullptr) return {};
  const std::vector<YamlPath> varied = varied_paths(root);
  std::vector<std::string_view> groups;
  for (const YamlEntry& group : system->entries) {
    const auto replaces = [&](const YamlPath& path) {
      const YamlPath kind{"system", group.key, "kind"};
      return std::ranges::mismatch(path, kind).in1 == path.end();
    };
    if (text_at(group.value, "kind") == old->second && std::ranges::none_of(varied, replaces))
      groups.push_back(group.key);
  }
  return fmt::to_string(fmt::join(groups, " and "));
}

bool has_late_handler(const YamlNode& root) {
  const auto is_late = [](const YamlEntry& group) {
    return text_at(group.value, "kind") == "event-handler" && child(group.value, "begins_at") != nullptr;
  };
  const YamlNode* system = child(root, "system");
  return (system != nullptr && std::ranges::any_of(system->entries, is_late)) ||
         std::ranges::any_of(varied_paths(root), [](const YamlPath& path) { return path.back() == "begins_at"; });
}

}  // namespace

// An expected violation needs no scope: the wider invariant is violated too.
void migrate_merged_invariants(YamlNode& root, Respelling& respelling) {
  for_each_below(root, "expect", [&](YamlNode& item) {
    const YamlNode map = expectation_map(item);
    const std::string old_name(text_at(map, "invariants"));
    YamlNode* text = item.is_text() ? &item : node_below(item, "invariants");
    const std::size_t at = text == nullptr || old_name.empty() ? std::string::npos : text->text.find(old_name);
    if (at == std::string::npos) return;
    const auto respell = [&](std::string words) {
      respelling.change_text(*text, {{std::string_view(text->text).substr(at, old_name.size()), std::move(words)}});
    };
    if (child(map, "is") != nullptr) {
      if (old_name == "effects-once" && has_late_handler(root)) respell("no-old-events");
    } else if (const std::string scope = old_scope_of(old_name, root); !scope.empty()) {
      if (item.is_text())
        respell(fmt::format("{} of {}", current_name(NameKind::invariant, old_name), scope));
      else
        item.entries.push_back({"of", text->place, text_node(scope, text->place)});
    }
  });
}

}  // namespace orrery::migration
