#include "scenario/language/setting_aliases.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/value_text.h"
#include "faults/nemesis.h"
#include "patterns/registry.h"
#include "scenario/faults/read_faults.h"
#include "scenario/language/manifest_fragment.h"
#include "scenario/language/manifest_names.h"
#include "services/calls/policies.h"
#include "services/deployment/deployment_settings.h"
#include "text/quoted.h"
#include "text/words.h"

namespace orrery {

namespace {

// A position in a scenario, which determines the aliases that apply to the keys there.
struct AliasScope {
  const language::Section* section = nullptr;  // nullptr: no aliases apply here or below
  bool is_collection = false;                  // the keys are the user's names for instances of the section
  std::string_view owner = {};                 // the group's kind or the fault's type
  std::string prefix = {};                     // "delivery." inside nested settings

  const Alias* find(std::string_view key) const {
    if (section == nullptr || is_collection) return nullptr;
    const std::string path = prefix + std::string(key);
    for (const std::string_view scope : {owner, section->name})
      if (const Alias* alias = find_alias(NameCategory::setting, path, scope)) return alias;
    return section == &language::fault ? find_alias(NameCategory::fault, path) : nullptr;
  }

  std::string_view declared(std::string_view key) const {
    const Alias* alias = find(key);
    return alias != nullptr ? alias->declared.substr(prefix.size()) : key;
  }

  AliasScope below(std::string_view declared_key, const YamlNode& child) const {
    if (section == nullptr) return {};
    if (is_collection) return {section, false, owner_of(child)};
    if (const language::Key* key = prefix.empty() ? section->find(declared_key) : nullptr)
      return {key->section, key->shape != language::Shape::section};
    return {section, false, owner, fmt::format("{}{}.", prefix, declared_key)};
  }

  std::string_view owner_of(const YamlNode& map) const {
    for (const YamlEntry& entry : map.entries) {
      if (section == &language::group && entry.key == "kind")
        if (const NodeKind* kind = find_node_kind(entry.value.text)) return kind->name;
      if (section == &language::fault)
        if (const FaultVerb* verb = find_fault_verb(entry.key)) return verb->name.text();
    }
    return {};
  }
};

const YamlEntry* find_any_spelling(const AliasScope& scope, const YamlNode& map, std::string_view key) {
  if (const YamlEntry* exact = map.find(key)) return exact;
  for (const YamlEntry& entry : map.entries)
    if (scope.declared(entry.key) == scope.declared(key)) return &entry;
  return nullptr;
}

const YamlNode& find_fault_item(const YamlNode& list, std::string_view id) {
  for (std::size_t i = 0; i < list.items.size(); ++i)
    if (fault_id(list.items[i], i) == id) return list.items[i];
  return empty_map();
}

// The first key of the path, as it is written there. A shell removes quotes, so the name of an existing handler may
// have dots without them. The longest such name counts.
std::string_view first_written_key(const AliasScope& scope, const YamlNode& map, std::string_view path) {
  std::string_view key = path.substr(0, find_unquoted(path, "."));
  if (!scope.is_collection || scope.section != &language::handler) return key;
  for (const YamlEntry& entry : map.entries)
    if (entry.key.size() > key.size() && (path == entry.key || path.starts_with(entry.key + "."))) key = entry.key;
  return key;
}

PathSpelling spell_from(AliasScope scope, const YamlNode* node, std::string_view path) {
  PathSpelling out;
  for (std::size_t at = 0; at <= path.size();) {
    const std::string_view written = first_written_key(scope, *node, path.substr(at));
    const std::string key = without_double_quotes(written);
    const YamlEntry* entry = find_any_spelling(scope, *node, key);
    out.declared.append(at == 0 ? "" : ".").append(path_key_text(scope.declared(key)));
    at += written.size() + 1;
    out.file_keys.emplace_back(entry != nullptr ? entry->key : key);
    out.given_key = key;
    out.given = scope.find(key);
    out.in_file = scope.find(out.file_keys.back());
    node = entry != nullptr ? &entry->value : &find_fault_item(*node, key);
    scope = scope.below(scope.declared(key), *node);
  }
  return out;
}

// Below `deployment`, the keys are those of the group after translate_manifests.
PathSpelling spell_manifest_path(const std::vector<std::string_view>& keys) {
  ManifestPath at;
  for (const std::string_view key : std::span(keys).subspan(3)) at = at.below(key);
  // These keys only enclose some settings of a section, so they cannot stand for all of it.
  if (at.alias != nullptr && (at.path == "deployment" || keys.back() == "behavior" || keys.back() == "spec"))
    at = {fmt::format("{}.{}", at.path, keys.back())};
  PathSpelling out;
  out.declared = fmt::format("system.{}.{}", keys[1], at.path);
  for (const std::string_view key : parts_between(out.declared, ".")) out.file_keys.emplace_back(key);
  out.given_key = out.file_keys.back();
  out.given = at.alias;
  return out;
}

// Returns false after reporting an error.
bool rename_entry(LoadContext& load, const AliasScope& scope, const YamlNode& map, YamlEntry& entry) {
  const Alias* alias = scope.find(entry.key);
  if (alias == nullptr) return true;
  if (const YamlEntry* other = map.find(scope.declared(entry.key))) {
    load.reporter.error(std::max(entry.key_place, other->key_place), two_spellings_text(entry.key, other->key));
    return false;
  }
  // Check before converting, so that an error quotes what the user wrote.
  const Parameter* parameter = alias->converts_values() ? alias_parameter(*alias) : nullptr;
  if (parameter != nullptr && !entry.value.is_none() && !read_value(load, *parameter, entry.value)) return false;
  entry.key = scope.declared(entry.key);
  entry.value.text = alias->to_declared(entry.value.text);
  return true;
}

void resolve_in(LoadContext& load, const AliasScope& scope, YamlNode& node) {
  if (scope.section == nullptr) return;
  for (YamlNode& item : node.items) resolve_in(load, scope.below({}, item), item);
  for (auto entry = node.entries.begin(); entry != node.entries.end();)
    entry = rename_entry(load, scope, node, *entry) ? entry + 1 : node.entries.erase(entry);
  for (YamlEntry& entry : node.entries)
    if (!entry.value.is_text()) resolve_in(load, scope.below(entry.key, entry.value), entry.value);
}

const Parameter* declared_parameter(const Alias& alias) {
  if (alias.category != NameCategory::setting) return nullptr;
  if (alias.scope.starts_with("deployment"))
    return alias.declared == "count" ? &language::group.find("count")->parameter
                                     : deployment::settings().find(alias.declared);
  if (const NodeKind* kind = find_node_kind(alias.scope)) return kind->parameters->find(alias.declared);
  if (const FaultVerb* verb = find_fault_verb(alias.scope)) return verb->options->find(alias.declared);
  const language::Section* section = language::find_section(alias.scope);
  if (section == &language::call) return call_policies.find(alias.declared);
  if (const language::Key* key = section != nullptr ? section->find(alias.declared) : nullptr) return &key->parameter;
  return section == &language::nemesis ? nemesis_parameters.find(alias.declared) : nullptr;
}

std::string alias_range(const Alias& alias, const Parameter& declared) {
  if (const std::size_t dots = declared.range.find(".."); dots != std::string_view::npos)
    return alias.from_declared(declared.range.substr(0, dots)) + ".." +
           alias.from_declared(declared.range.substr(dots + 2));
  std::vector<std::string> choices;
  for (const std::string_view word : choice_words(declared)) choices.push_back(alias.from_declared(word));
  return fmt::format("{}", fmt::join(choices, "|"));
}

std::string convert_between(const Alias* from, const Alias* to, std::string_view value) {
  if (from == to) return std::string(value);
  const std::string declared = from != nullptr ? from->to_declared(value) : std::string(value);
  return to != nullptr ? to->from_declared(declared) : declared;
}

}  // namespace

std::string PathSpelling::to_file(std::string_view value) const { return convert_between(given, in_file, value); }
std::string PathSpelling::from_file(std::string_view value) const { return convert_between(in_file, given, value); }

PathSpelling spell_path(const YamlNode& root, std::string_view path) {
  if (const auto keys = parts_between(path, "."); keys.size() > 3 && keys[0] == "system" && keys[2] == "deployment")
    return spell_manifest_path(keys);
  return spell_from({&language::scenario}, &root, path);
}

PathSpelling spell_policy(std::string_view path) { return spell_from({&language::call}, &empty_map(), path); }

void resolve_aliases(LoadContext& load, YamlNode& root) {
  resolve_in(load, {&language::scenario}, root);
  translate_manifests(load, root);
}

const Parameter* alias_parameter(const Alias& alias) {
  struct Converted {
    std::string default_text, range, help;
    Parameter parameter;  // refers to the strings above
  };
  static const auto converted = [] {
    std::map<const Alias*, Converted> all;
    const auto add = [&](const Alias& row) {
      const Parameter* declared = declared_parameter(row);
      if (declared == nullptr) return;
      Converted& one = all[&row];
      one.default_text = row.from_declared(declared->default_text);
      one.range = alias_range(row, *declared);
      one.help = fmt::format("Alias of {}{}: {}", row.declared,
                             row.offset == 0 ? "" : fmt::format(" (= this value {:+})", row.offset), declared->help);
      one.parameter = {row.spelling, declared->type, one.default_text, one.range,
                       one.help,     kNoEffects,     declared->forms};
      if (!row.unit.empty()) one.parameter.type = ParameterType::number;
    };
    std::ranges::for_each(aliases(), add);
    std::ranges::for_each(manifest_aliases(), add);
    return all;
  }();
  const auto found = converted.find(&alias);
  return found != converted.end() ? &found->second.parameter : nullptr;
}

std::string two_spellings_text(std::string_view first, std::string_view second) {
  return fmt::format("{} and {} are two spellings of the same key; remove one", in_quotes(first), in_quotes(second));
}

}  // namespace orrery
