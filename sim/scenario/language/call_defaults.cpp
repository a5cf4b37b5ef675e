#include "scenario/language/call_defaults.h"

#include <algorithm>

#include "base/text/words.h"
#include "parts/calls/policies.h"
#include "patterns/registry.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/language/apply_presets.h"
#include "scenario/language/manifest_fragment.h"
#include "scenario/language/settings.h"
#include "scenario/system/system.h"

namespace orrery {

namespace {

// A proxy's preset has its product's defaults instead: a mixture would behave like neither.
bool takes_default(const YamlNode& group, std::string_view policy) {
  const NodeKind* kind = find_node_kind(text_at(group, "kind"));
  const Preset* preset = preset_named(group);
  const auto is_of_call = [](const PresetValue& value) { return value.path.starts_with(kCallPath); };
  if (preset != nullptr && std::ranges::any_of(preset->values, is_of_call)) return false;
  return kind == nullptr || !kind->caller || kind->caller->policies.empty() ||
         std::ranges::count(kind->caller->policies, policy) > 0;
}

// A policy merges key by key. A map within it is one value, because the keys of breaker.window exclude each other.
void inherit(LoadContext& load, const YamlNode& group, const YamlNode& defaults, YamlNode& own,
             const std::string& prefix) {
  for (const YamlEntry& entry : defaults.entries) {
    if (entry.value.is_none() && prefix.empty() && entry.key != "timeout") continue;
    const std::string path = prefix + entry.key;
    const bool is_policy = prefix.empty() && entry.value.is_map();
    const bool is_added = own.is_map() && own.find(entry.key) == nullptr && takes_default(group, path);
    if (is_added) own.entries.push_back(entry);
    YamlEntry* merged = is_policy ? own.find(entry.key) : nullptr;
    if (merged == nullptr || !merged->value.is_map()) {
      load.conditional.push_back(
          {entry.value.place,
           is_added ? "" : "this default has no effect: each call sets its own or does not take it",
           {"system.*.calls.*." + path, "system.*.kind", "system.*.like"}});
      continue;
    }
    load.conditional.push_back({entry.value.place});
    if (is_added) merged->value.entries.clear();
    inherit(load, group, entry.value, merged->value, path + ".");
  }
}

// Unlike a call, the defaults need no timeout. Wrong ones are replaced, so that no call repeats their errors.
YamlNode checked_defaults(LoadContext& load, const YamlEntry& given) {
  const std::size_t errors_before = load.reporter.error_count();
  ParameterValues values(call_policies, {{"timeout", "1us"}});
  if (given.value.is_map()) {
    const Fields known_keys(load, given.value, language::call, given.key, given.key_place, top_keys(call_policies));
    read_parameters(load, given.value, given.key, given.key_place, values);
  } else {
    load.reporter.error(given.value.place,
                        "call_defaults: expected a map such as { timeout: 500ms }, found " + found_text(given.value));
  }
  return load.reporter.error_count() == errors_before ? given.value : value_node("{ timeout: 1us }");
}

}  // namespace

void apply_call_defaults(LoadContext& load, YamlNode& root) {
  const YamlEntry* given = root.find(kCallDefaults);
  YamlEntry* system = root.find("system");
  if (given == nullptr || system == nullptr) return;
  if (given->value.is_none() || given->value.kind == YamlNode::Kind::nothing) return;
  const YamlNode defaults = checked_defaults(load, *given);
  for (YamlEntry& group : system->value.entries)
    if (YamlEntry* calls = group.value.find("calls"))
      for (YamlEntry& call : calls->value.entries) {
        // A call that switches retries off has no use for their budget.
        if (text_at(call.value, "retry") == "none" && call.value.find("retry_budget") == nullptr &&
            takes_default(group.value, "retry_budget"))
          put(call.value, "retry_budget", text_node("none"));
        inherit(load, group.value, defaults, call.value, "");
      }
  if (load.reporter.has_errors()) load.conditional.clear();
}

std::optional<YamlNode> inherited_policy(const YamlNode& root, std::string_view path) {
  const std::vector<std::string_view> keys = parts_between(path, ".");
  const YamlEntry* given = root.find(kCallDefaults);
  if (given == nullptr || keys.size() < 5 || keys[0] != "system" || keys[2] != "calls") return std::nullopt;
  Reporter unread;
  LoadContext load{unread, {}};
  YamlNode alone = empty_map(), call = empty_map();
  alone.entries.push_back(*given);
  translate_manifests(load, alone);
  inherit(load, *node_at_keys(root, {"system", std::string(keys[1])}), alone.entries.front().value, call, "");
  const YamlNode* found = node_at_keys(call, std::vector<std::string>(keys.begin() + 4, keys.end()));
  return found != nullptr ? std::optional(*found) : std::nullopt;
}

}  // namespace orrery
