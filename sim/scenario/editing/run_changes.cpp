#include "scenario/editing/run_changes.h"

#include <algorithm>

#include <fmt/format.h>

#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_writer.h"
#include "scenario/editing/knob_values.h"
#include "scenario/editing/setting_differences.h"
#include "scenario/faults/read_faults.h"
#include "scenario/language/apply_presets.h"
#include "scenario/language/call_defaults.h"
#include "scenario/language/fields.h"
#include "scenario/language/manifest_fragment.h"
#include "scenario/language/settings.h"
#include "scenario/system/derived_settings.h"

namespace orrery::editing {

namespace {

using ChangeLines = std::vector<std::string>;

// "max_wait 1s..2s" becomes "max wait 1 s to 2 s".
std::string readableValue(std::string_view value) {
  std::string text = in_prose(value);
  std::ranges::replace_if(text, [](char c) { return c == '_' || c == '='; }, ' ');
  for (std::size_t at = text.find(".."); at != std::string::npos; at = text.find("..", at + 2))
    if (text.compare(at, 3, "../") != 0) text.replace(at, 2, " to ");
  return text.empty() ? "none" : text;
}

std::string variantWords(const Scenario& scenario) {
  const auto variant = std::ranges::find(scenario.variants, scenario.variant, &Variant::id);
  return variant == scenario.variants.end() ? "none" : variant->title.empty() ? variant->id : variant->title;
}

YamlNode treeAsRun(const Scenario& scenario) {
  return tree_as_run(parse_map(scenario.source).value_or(empty_map()), scenario.variant, scenario.overrides);
}

// With the values that presets and `call_defaults` supply.
YamlNode withImpliedSettings(YamlNode root, const Scenario& scenario) {
  Reporter ignored;
  ignored.add_source(scenario.name, scenario.source);
  LoadContext load{ignored, {}};
  translate_manifests(load, root);
  apply_call_defaults(load, root);
  apply_presets(load, root);
  derive_settings(root);
  return root;
}

// Reports the groups and calls that `other` lacks, and returns the tree without them and without its faults.
YamlNode sharedStructure(YamlNode root, const YamlNode& other, std::string_view verb, ChangeLines& lines) {
  YamlNode shared = empty_map();
  const YamlNode* system = child(root, "system");
  for (YamlEntry group : system != nullptr ? system->entries : std::vector<YamlEntry>()) {
    if (kindOfGroup(root, group.key) != kindOfGroup(other, group.key)) {
      lines.push_back(fmt::format("{}: group {} ({})", verb, group.key, text_at(group.value, "kind")));
      continue;
    }
    YamlNode sharedCalls = empty_map();
    if (const YamlNode* calls = child(group.value, "calls"))
      for (const YamlEntry& call : calls->entries) {
        if (yaml_at(other, {"system", group.key, "calls", call.key}) != nullptr)
          put(sharedCalls, call.key, call.value);
        else
          lines.push_back(fmt::format("{}: {} calls {}", verb, group.key, call.key));
      }
    erase(group.value, "calls");
    if (!sharedCalls.entries.empty()) put(group.value, "calls", sharedCalls);
    put(shared, group.key, group.value);
  }
  put(root, "system", shared);
  erase(root, "faults");
  return root;
}

struct FaultWords {
  std::string id, subject;  // "crash of server-2"
  YamlNode settings;        // its schedule and options

  std::string text() const {
    std::string all = subject;
    YamlNode options = settings;
    for (const std::string_view key : {"at", "during", "every", "for"}) {
      if (const std::string value = text_at(options, key); !value.empty())
        all += fmt::format(" {} {}", key == "during" ? "from" : key, readableValue(roundedTime(value)));
      erase(options, key);
    }
    return options.entries.empty() ? all : fmt::format("{} ({})", all, readableValue(valueWords(options)));
  }

  // A click gives a fault a time with nine decimals.
  static std::string roundedTime(const std::string& value) {
    const auto instant = read_instant(value);
    if (!instant || !instant->fault.empty() || instant->offset < Duration::milliseconds(1)) return value;
    return exact_text(
        Duration::milliseconds((instant->offset + Duration::microseconds(500)) / Duration::milliseconds(1)));
  }
};

std::vector<FaultWords> enabledFaults(const Scenario& scenario, const YamlNode& root) {
  std::vector<FaultWords> all;
  const std::vector<const YamlNode*> items = items_at(root, "faults");
  for (std::size_t i = 0; i < items.size(); ++i) {
    const auto fault = std::ranges::find(scenario.faults, fault_id(*items[i], i), &Fault::id);
    if (fault == scenario.faults.end() || !fault->is_enabled) continue;
    const FaultVerb& verb = *fault->verb;
    const std::string target = std::visit([](const auto& one) { return one.text(); }, fault->target);
    YamlNode settings = *items[i];
    for (const std::string_view key : {"id", "enabled", "optional"}) erase(settings, key);
    std::erase_if(settings.entries,
                  [&](const YamlEntry& entry) { return entry.key == verb.name.text() || entry.value.text == target; });
    all.push_back({fault->id,
                   fmt::format("{} {} {}", noun_of(verb), verb.told.empty() ? "for" : verb.told.preposition, target),
                   std::move(settings)});
  }
  return all;
}

// "factor 40 → 10"; empty if the settings are equal.
std::string faultEdits(const FaultWords& before, const FaultWords& after) {
  ChangeLines edits;
  for (const FaultWords* side : {&before, &after})
    for (const YamlEntry& entry : side->settings.entries) {
      const auto valueIn = [&](const FaultWords& fault) {
        const YamlNode* value = child(fault.settings, entry.key);
        return value != nullptr ? readableValue(valueWords(*value)) : "not set";
      };
      if (valueIn(before) != valueIn(after) && (side == &before || child(before.settings, entry.key) == nullptr))
        edits.push_back(fmt::format("{} {} → {}", readableValue(entry.key), valueIn(before), valueIn(after)));
    }
  return fmt::format("{}", fmt::join(edits, ", "));
}

void addFaultChanges(ChangeLines& lines, std::vector<FaultWords> before, const std::vector<FaultWords>& after) {
  // Equal faults are paired first, because the id of an unnamed fault depends on its position.
  std::vector<FaultWords> changed;
  for (const FaultWords& fault : after) {
    const auto equal = std::ranges::find_if(
        before, [&](const FaultWords& one) { return one.subject == fault.subject && faultEdits(one, fault).empty(); });
    if (equal == before.end())
      changed.push_back(fault);
    else
      before.erase(equal);
  }
  for (const FaultWords& fault : changed) {
    const auto earlier = std::ranges::find(before, fault.id, &FaultWords::id);
    if (earlier == before.end() || earlier->subject != fault.subject) {
      lines.push_back(fmt::format("Added: {}", fault.text()));
      continue;
    }
    lines.push_back(fmt::format("{}: {}", fault.subject, faultEdits(*earlier, fault)));
    before.erase(earlier);
  }
  for (const FaultWords& fault : before) lines.push_back(fmt::format("Removed: {}", fault.text()));
}

std::optional<YamlNode> impliedValue(const YamlNode& implied, const std::string& path) {
  const auto setting = find_setting(implied, path);
  const YamlNode* value = setting ? node_at_keys(implied, setting->keys) : nullptr;
  if (value == nullptr) return std::nullopt;
  return value->is_map() ? *value : text_node(givenValue(implied, path).value_or(""));
}

// Empty if the value stays the same, as when a default is written out.
std::string settingLine(const SettingDifference& change, const YamlNode& root) {
  DifferenceWords words = wordsOf(change, root);
  const auto details = [](const std::optional<YamlNode>& value) { return value ? valueWords(*value) : ""; };
  if (words.before == "on" && words.after == "on") {
    words.before = details(change.before);
    words.after = details(change.after);
  } else if (words.after == "on" && change.after && !change.after->entries.empty()) {
    words.after = fmt::format("on ({})", details(change.after));
  }
  if (words.before == words.after) return {};
  const std::string subject = change.path == "run_for"             ? kRunLengthWords
                              : change.path.starts_with("system.") ? fmt::format("{}: {}", words.part, words.setting)
                                                                   : words.setting + ":";
  return fmt::format("{} {} → {}", subject, readableValue(words.before), readableValue(words.after));
}

}  // namespace

std::vector<std::string> changesInWords(const Scenario& before, std::uint64_t seedBefore, const Scenario& after,
                                        std::uint64_t seedAfter) {
  ChangeLines lines;
  if (before.name != after.name && before.title != after.title)
    lines.push_back(fmt::format("Scenario: {} → {}", before.title, after.title));
  if (before.variant != after.variant)
    lines.push_back(fmt::format("Variant: {} → {}", variantWords(before), variantWords(after)));
  if (seedBefore != seedAfter) lines.push_back(fmt::format("Seed: {} → {}", seedBefore, seedAfter));

  const YamlNode earlier = treeAsRun(before), later = treeAsRun(after);
  const YamlNode sharedLater = sharedStructure(later, earlier, "Added", lines);
  const YamlNode sharedEarlier = sharedStructure(earlier, later, "Removed", lines);
  addFaultChanges(lines, enabledFaults(before, earlier), enabledFaults(after, later));
  const YamlNode impliedEarlier = withImpliedSettings(earlier, before),
                 impliedLater = withImpliedSettings(later, after);
  for (SettingDifference& change : treeDifferences(sharedEarlier, sharedLater)) {
    if (!change.before) change.before = impliedValue(impliedEarlier, change.path);
    if (!change.after) change.after = impliedValue(impliedLater, change.path);
    if (std::string line = settingLine(change, later); !line.empty()) lines.push_back(std::move(line));
  }
  return lines;
}

}  // namespace orrery::editing
