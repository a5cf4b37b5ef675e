// One key of a manifest can stand for several settings, and one setting for several keys. So a change is made by
// comparison: the manifest is read, its first difference from the wanted settings is corrected, and it is read again.
#include "scenario/language/manifest_edit.h"

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <span>

#include "base/core/value_text.h"
#include "base/text/words.h"
#include "parts/deployment/deployment_settings.h"
#include "scenario/document/yaml_edit.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_writer.h"
#include "scenario/language/left_out.h"
#include "scenario/language/manifest_notes.h"

namespace orrery {
namespace {

using FileKeys = std::vector<std::string>;
// By declared path, so a section comes before its settings. A section is an empty map, and what is switched off is left
// out.
using FlatSettings = std::map<std::string, YamlNode>;

Manifest quietly_read(const YamlNode& system, const std::string& group) {
  Reporter unread;
  return read_manifest(system, *system.find(group), unread);
}

// As the only setting of a group.
Manifest read_alone(const std::string& path, YamlNode value) {
  std::vector<std::string_view> keys = parts_between(path, ".");
  keys.insert(keys.begin(), "group");
  for (auto key = keys.rbegin(); key != keys.rend(); ++key) {
    YamlNode outer = empty_map();
    put(outer, *key, std::move(value));
    value = std::move(outer);
  }
  return quietly_read(value, "group");
}

void add_flat(FlatSettings& settings, const std::string& path, YamlNode value) {
  for (std::size_t dot = path.find('.'); dot != std::string::npos; dot = path.find('.', dot + 1))
    settings[path.substr(0, dot)] = empty_map();
  const Parameter* setting = deployment::settings().find(path);
  if (value.is_none() && (setting == nullptr || is_optional(*setting))) return;
  for (const YamlEntry& entry : value.entries) add_flat(settings, path + "." + entry.key, entry.value);
  value.entries.clear();
  settings[path] = std::move(value);
}

FlatSettings flat_settings(const Manifest& manifest) {
  FlatSettings settings;
  for (const ManifestValue& given : manifest.values) add_flat(settings, given.path, given.value);
  return settings;
}

FileKeys declared_keys(const std::string& group, std::string_view path) {
  FileKeys keys{group};
  for (const std::string_view key : parts_between(path, ".")) keys.emplace_back(key);
  return keys;
}

// The value as Kubernetes spells it, such as 60 for 1min. A value that it cannot express keeps its unit, which
// is a mistake.
std::string kubernetes_text(const ManifestName* alias, const std::string& text) {
  if (alias == nullptr) return text;
  const std::string converted = alias->from_declared(text);
  const bool is_expressible = alias->unit.empty() || read_integer(converted).has_value();
  return is_expressible && !(converted == "0" && is_default_at_zero(alias->declared)) ? converted : text;
}

std::string text_in_place(const ManifestValue& old, const std::string& text) {
  if (std::ranges::count(old.from.keys, "command") == 0) return kubernetes_text(old.from.at.alias, text);
  // The words of a command must be strings. `sleep` also takes its seconds with the unit.
  const std::string command = old.before + old.from.at.alias->from_declared(text) + old.after;
  return read_number(command) ? command + "s" : command;
}

// Where Kubernetes has the setting below a map of the manifest. Only keys that the map lacks are tried.
std::optional<ManifestPosition> new_position(const ManifestPosition& map, const YamlNode& node, std::string_view path) {
  for (const std::string_view key : map.type.keys()) {
    const bool is_of_container = key != "resources" || map.type.name() == "Container";
    if (node.find(key) != nullptr || !is_of_container || is_one_of(key, "containers metrics policies")) continue;
    ManifestPosition inner = map.below({std::string(key), {}, {}});
    if (inner.at.path == path) return inner;
    // The other wrappers exist wherever they are needed.
    if (is_one_of(key, "lifecycle preStop sleep strategy rollingUpdate behavior"))
      if (auto found = new_position(inner, empty_map(), path)) return found;
  }
  return std::nullopt;
}

class GroupEdit {
 public:
  // The `settled` paths may have any value.
  GroupEdit(YamlNode& system, std::string group, FlatSettings wanted, std::set<std::string> settled = {})
      : system_(system), group_(std::move(group)), wanted_(std::move(wanted)), settled_(std::move(settled)) {}

  void run() {
    manifest_ = quietly_read(system_, group_);
    const std::vector<UnmodelledSetting> gaps = manifest_.gaps;
    while (correct_first_difference()) manifest_ = quietly_read(system_, group_);
    for (const UnmodelledSetting& gap : gaps)
      if (std::ranges::count(manifest_.gaps, gap.name, &UnmodelledSetting::name) == 0) unlist(gap.name);
  }

 private:
  // `left_out` must not name a part that is gone.
  void unlist(const std::string& name) {
    YamlNode& group = system_.find(group_)->value;
    YamlEntry* listed = group.find(kLeftOut);
    if (listed == nullptr) return;
    std::erase_if(listed->value.items, [&](const YamlNode& item) { return item.text == name; });
    if (listed->value.is_list() ? listed->value.items.empty() : listed->value.text == name) erase(group, kLeftOut);
  }

  // Each call either removes a key or settles a path, so the calls end.
  bool correct_first_difference() {
    const FlatSettings present = flat_settings(manifest_);
    for (const auto& [path, value] : present)
      if (!wanted_.contains(path) && !settled_.contains(path)) {
        remove(path, value.is_map());
        return true;
      }
    for (const auto& [path, value] : wanted_) {
      const auto found = present.find(path);
      if ((found != present.end() && flow_yaml(found->second) == flow_yaml(value)) || settled_.contains(path)) continue;
      write(path, value);
      return true;
    }
    return false;
  }

  // Takes the change back if Kubernetes would refuse it.
  bool is_accepted(const std::function<void()>& change) {
    YamlNode before = system_;
    change();
    if (quietly_read(system_, group_).mistakes.size() <= manifest_.mistakes.size()) return true;
    system_ = std::move(before);
    return false;
  }

  static std::size_t length_of(const ManifestValue& given) {
    return given.from.owner != 0 ? given.from.owner : given.from.keys.size();
  }

  void remove(const std::string& path, bool is_section) {
    const auto is_removable = [&](const ManifestValue& given) {
      // An implied value goes with its key only if that key belongs to the section that is removed.
      return is_within(given.path, path) &&
             (!given.is_implied ||
              (is_section && (given.value.is_map() || given.from.keys.back() == "readinessGates")));
    };
    const auto given = std::ranges::find_if(manifest_.values, is_removable);
    if (given != manifest_.values.end() && is_accepted([&] { erase_at(given->from.keys, length_of(*given)); })) return;
    const Parameter* setting = deployment::settings().find(path);
    write(path, text_node(std::string(setting != nullptr ? setting->default_text : "none")));
  }

  // Also erases the wrappers and lists that become empty. A section that is still wanted is written again.
  void erase_at(const FileKeys& keys, std::size_t length) {
    YamlNode& parent = node_made_at(system_, std::span(keys).first(length - 1));
    if (parent.is_list())
      parent.items.erase(parent.items.begin() + std::stol(keys[length - 1]));
    else
      erase(parent, keys[length - 1]);
    const bool is_wrapper = parent.is_list() || is_one_of(keys[length - 2], "lifecycle behavior");
    if (is_wrapper && parent.items.empty() && parent.entries.empty()) erase_at(keys, length - 1);
  }

  // Erases the value, or the item of a list that needs it. What is lost with it is written again.
  void give_up(const ManifestValue& given) {
    const FileKeys& keys = given.from.keys;
    const bool is_of_policy = std::ranges::count(keys, "policies") > 0;
    const std::size_t length = is_of_policy ? keys.size() - 1 : length_of(given);
    erase_at(keys, length);
    for (const ManifestValue& other : manifest_.values)
      if (other.from.keys.size() >= length &&
          std::ranges::equal(std::span(keys).first(length), std::span(other.from.keys).first(length)))
        settled_.erase(other.path);
  }

  bool is_written(const FileKeys& keys, YamlNode value, std::string text) {
    if (value.is_text()) value.text = std::move(text);
    return is_accepted([&] { node_made_at(system_, keys) = value; });
  }

  // A value that Kubernetes would refuse gets Orrery's name.
  void write(const std::string& path, YamlNode value) {
    settled_.insert(path);
    const FileKeys declared = declared_keys(group_, path);
    const auto is_own = [&](const ManifestValue& given) { return given.path == path && !given.is_implied; };
    if (const auto given = std::ranges::find_if(manifest_.values, is_own); given != manifest_.values.end()) {
      if (is_written(given->from.keys, value, text_in_place(*given, value.text))) return;
      if (given->from.keys != declared) return give_up(*given);
    }
    for (const ManifestPosition& map : manifest_.maps)
      if (const auto position = new_position(map, node_made_at(system_, map.keys), path))
        if (is_written(position->keys, value, kubernetes_text(position->at.alias, value.text))) return;
    node_made_at(system_, declared) = std::move(value);
  }

  YamlNode& system_;
  const std::string group_;
  const FlatSettings wanted_;
  std::set<std::string> settled_;
  Manifest manifest_;
};

}  // namespace

bool change_manifest(YamlNode& system, const std::string& group, const std::string& path, const YamlNode* value) {
  if (system.find(group) == nullptr) return false;
  const Manifest manifest = quietly_read(system, group);
  if (!manifest.has_manifest_names) return false;
  FlatSettings own = flat_settings(manifest);
  if (path == "count" && !own.contains(path)) return false;
  std::erase_if(own, [&](const auto& setting) { return is_within(setting.first, path); });
  // A value that is itself written as a manifest replaces the old part with all its keys.
  const bool is_manifest = value != nullptr && value->is_map() && read_alone(path, *value).has_manifest_names;
  if (value != nullptr && !is_manifest) add_flat(own, path, *value);

  // A sidecar must have the count of its application, but it keeps its other settings.
  std::vector<GroupEdit> edits{{system, group, std::move(own)}};
  for (const YamlEntry& other : system.entries)
    if (other.key != group && text_at(other.value, "beside") == group && path != "deployment")
      edits.push_back({system, other.key, flat_settings(quietly_read(system, other.key)), {"count"}});
  for (GroupEdit& edit : edits) edit.run();
  if (!is_manifest) return true;
  if (path == "deployment" && has_replicas(*value)) erase(system.find(group)->value, "count");
  node_made_at(system, declared_keys(group, path)) = *value;
  return true;
}

bool has_replicas(const YamlNode& deployment) {
  return std::ranges::count(read_alone("deployment", deployment).values, "count", &ManifestValue::path) > 0;
}

}  // namespace orrery
