#include "scenario/language/apply_presets.h"

#include <algorithm>
#include <cmath>
#include <map>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "base/text/ascii.h"
#include "base/text/words.h"
#include "parts/calls/policies.h"
#include "patterns/registry.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/language/path_spelling.h"
#include "scenario/language/product_sections.h"
#include "scenario/language/stored_settings.h"

namespace orrery {

namespace {

struct ImpliedValue {
  std::string_view path;
  std::string text;
  std::string_view sources;  // product settings, separated by commas
};

bool has_name(std::string_view name, std::string_view names) {
  return std::ranges::count(parts_between(names, ","), name) > 0;
}

std::vector<ImpliedValue> implied_values(const Preset& preset, const ProductValues& product) {
  std::vector<ImpliedValue> values;
  for (const ProductSetting& setting : preset.settings)
    if (!setting.name.empty() && !setting.path.empty() && product.has(setting.name) &&
        std::ranges::none_of(preset.values, [&](const PresetValue& value) {
          return value.path == setting.path && has_name(setting.name, value.text);
        }))
      values.push_back({setting.path, std::string(product.text(setting.name)), setting.name});
  for (const PresetValue& value : preset.values)
    values.push_back(value.formula != nullptr ? ImpliedValue{value.path, value.formula(product), value.text}
                                              : ImpliedValue{value.path, std::string(value.text), {}});
  std::erase_if(values, [](const ImpliedValue& value) { return value.text.empty(); });
  return values;
}

// Longer than any run, and short enough for the formulas' arithmetic.
constexpr std::string_view kLongestTime = "8760h";

// In nanoseconds, bytes or as a count; nothing for other types and for wrong texts.
std::optional<std::int64_t> amount_of(ParameterType type, std::string_view text) {
  if (const auto time = read_duration(text);
      time && (type == ParameterType::duration || type == ParameterType::duration_range))
    return time->nanoseconds();
  if (const auto size = read_size(text); size && type == ParameterType::size) return *size;
  if (const auto count = read_integer(text); count && type == ParameterType::integer) return *count;
  return std::nullopt;
}

std::string highest_text(const Parameter& parameter) {
  if (const std::string_view high = parts_between(parameter.range, "..").back(); !high.empty())
    return std::string(high);
  if (parameter.type == ParameterType::integer) return "2147483647";
  return std::string(parameter.type == ParameterType::size ? "1024GiB" : kLongestTime);
}

// Converts a time or size in the product's syntax. Any other text is left to the scenario language.
std::string in_own_units(const ProductSyntax& syntax, ParameterType type, const std::string& text) {
  constexpr std::string_view kDigits = "0123456789.";
  double sum = 0;
  for (std::string_view rest = text; !rest.empty();) {
    const std::string_view digits = rest.substr(0, rest.find_first_not_of(kDigits));
    const std::string_view term = rest.substr(0, rest.find_first_of(kDigits, digits.size()));
    const std::string_view unit = ascii::trimmed(term.substr(digits.size()));
    const std::string meaning = translated_word(syntax.units, unit);
    const auto number = read_number(digits);
    const auto factor = amount_of(type, meaning == unit ? "1" + meaning : meaning);
    if (!number || !factor || (term != rest && !syntax.has_sums)) return text;
    sum += *number * static_cast<double>(*factor);
    rest.remove_prefix(term.size());
  }
  const std::int64_t amount = std::llround(std::min(sum, 1e18));
  if (text.empty() || amount == amount_of(type, text)) return text;
  return type == ParameterType::size ? fmt::format("{}B", amount) : duration_text(Duration::nanoseconds(amount));
}

// The value as the scenario language writes it.
std::string in_scenario_language(const ProductSyntax& syntax, const ProductSetting& setting, ParameterType type,
                                 std::string text) {
  if (type == ParameterType::boolean) return translated_word("yes=true on=true no=false off=false", text);
  // PyYAML saves nginx's `off` as false.
  if (type == ParameterType::text) text = translated_word("false=off False=off", text);
  if (std::string special = translated_word(setting.spellings(), text); special != text) return special;
  if (read_number(text)) text += setting.unit;
  if (type == ParameterType::duration || type == ParameterType::size) text = in_own_units(syntax, type, text);
  if (type == ParameterType::duration && amount_of(type, text) > amount_of(type, kLongestTime)) text = kLongestTime;
  const std::string zero = translated_word(setting.spellings(), "0");
  return zero != "0" && amount_of(type, text) == 0 ? zero : text;
}

bool is_neutral_value(const ProductSyntax& syntax, const ProductSetting& setting, const YamlNode& value) {
  if (value.is_none()) return true;
  std::string text = value.is_map() ? flow_text(value) : value.text;
  for (const YamlNode& item : value.items) text.append(text.empty() ? "" : ",").append(flow_text(item));
  const auto word = [&](std::string_view one) {
    return in_scenario_language(syntax, setting, ParameterType::boolean, ascii::lower(one));
  };
  return !text.empty() && std::ranges::any_of(parts_between(setting.neutral, "|"), [&](std::string_view neutral) {
    const std::vector<std::string_view> ends = parts_between(neutral, "..");
    for (const ParameterType type : {ParameterType::integer, ParameterType::duration, ParameterType::size})
      if (const auto low = amount_of(type, ends.front()),
          amount = amount_of(type, in_scenario_language(syntax, setting, type, text));
          low && amount)
        return amount >= low && (ends.back().empty() || amount <= amount_of(type, ends.back()));
    return word(text) == word(neutral);
  });
}

class PresetWriter {
 public:
  // `map` holds `like`.
  PresetWriter(LoadContext& load, const Preset& preset, YamlNode& map, const std::string& group,
               std::vector<Caveat>& caveats)
      : load_(load),
        preset_(preset),
        map_(map),
        place_(map.find("like")->value.place),
        group_(group),
        caveats_(caveats),
        product_(preset.parameters()) {}

  void apply() {
    for (YamlNode* holder : {&map_, only_call()})
      if (holder != nullptr) flatten_product_sections(load_, preset_, group_, *holder, holder != &map_);
    for (const ProductSetting& setting : preset_.settings) read(setting);
    if (preset_.objections != nullptr) report(preset_.objections(product_));
    for (const ProductSetting& setting : preset_.settings) drop_if_idle(setting);
    for (const Unmodelled& limit : preset_.unmodelled)
      if (limit.applies == nullptr || limit.applies(product_)) add_caveat(limit.text, limit.when, {});
    std::vector<ImpliedValue> values = implied_values(preset_, product_);
    // What adds a section comes before the defaults in it.
    std::ranges::stable_partition(
        values, [&](const ImpliedValue& value) { return value.text == "{}" || source_of(value) != nullptr; });
    for (const ImpliedValue& value : values) write(value);
  }

 private:
  void report(const Objections& objections) {
    for (const Objection& objection : objections) {
      if (objection.text.empty()) continue;
      const std::vector<std::string_view> names = parts_between(objection.settings, ",");
      const auto named = std::ranges::find_if(names, [&](std::string_view name) { return places_.contains(name); });
      const Place place = named != names.end() ? places_.at(*named) : place_;
      if (objection.is_unmodelled) {
        const std::string_view name = named != names.end() ? *named : names.front();
        const auto given = given_.find(name);
        load_.unmodelled.push_back({group_, given != given_.end() ? given->second.key : std::string(name), place,
                                    objection.text, std::string(objection.nearest)});
        continue;
      }
      refuse_unless_stored(load_, place, objection.text);
      if (load_.is_stored) continue;
      // The defaults take the place of the wrong values, which would cause further errors.
      product_ = ProductValues(preset_.parameters());
      given_.clear();
      return;
    }
  }

  void drop_if_idle(const ProductSetting& setting) {
    std::optional<std::string> warning;
    for (const ProductCondition& condition : preset_.conditions)
      if (given_.contains(setting.name) && has_name(setting.name, condition.settings) && warning.value_or("").empty())
        warning = condition.is_met(product_)
                      ? ""
                      : fmt::format("'{}' has no effect {} {}", setting.name, condition.preposition, condition.needs);
    if (!given_.contains(setting.name)) return;
    // The product accepts such a setting and ignores it, so the model does too.
    load_.product_settings.push_back(given_.at(setting.name).key_place);
    load_.product_settings.push_back(given_.at(setting.name).value.place);
    if (warning) load_.conditional.push_back({given_.at(setting.name).key_place, *warning});
    if (warning.value_or("").empty()) return;
    given_.erase(setting.name);
    product_.given.erase(setting.name);
    std::ignore = product_.set(setting.name, setting.default_text);
  }

  void add_caveat(std::string_view what, std::string_view when, Duration after) {
    std::string text = fmt::format("`like: {}` does not model {}", preset_.name, what);
    if (caveats_.empty() || caveats_.back().group != group_ || caveats_.back().text != text || !when.empty())
      caveats_.push_back({group_, std::move(text), preset_.section, when, after});
  }

  // The nearest value that the kind's setting can have.
  std::string in_range(std::string_view path, const std::string& text) {
    const Parameter& target = preset_.target(path);
    if (const std::size_t dots = text.find("..");
        dots != std::string::npos && target.type == ParameterType::duration_range) {
      const std::string low = in_range(path, text.substr(0, dots));
      return low + ".." + in_range(path, text.substr(dots + 2));
    }
    const std::vector<std::string_view> ends = parts_between(target.range, "..");
    const auto amount = amount_of(target.type, text), low = amount_of(target.type, ends.front()),
               high = amount_of(target.type, ends.back());
    const bool is_time = read_duration(ends.front()).has_value();
    const auto note = [&](std::string_view side, std::string_view end, Duration after) {
      add_caveat(fmt::format("`{}` {} {}, which the run uses instead", preset_.full_path(path), side, end), {}, after);
    };
    // Up to a millisecond or one byte is as good as zero, and a million of anything else is as good as no limit.
    if (low && amount && *amount < *low) {
      if (target.type == ParameterType::integer || *low > (is_time ? 1'000'000 : 1)) note("below", ends.front(), {});
      return std::string(ends.front());
    }
    if (text == kUnlimited ? !low : !high || amount <= high) return text;
    if (high && (is_time || (amount && *high < 1'000'000)))
      note("above", ends.back(), Duration::nanoseconds(is_time ? *high : 0));
    return highest_text(target);
  }

  YamlNode* only_call() {
    YamlEntry* calls = map_.find("calls");
    if (calls == nullptr || calls->value.entries.empty()) return nullptr;
    YamlNode& call = calls->value.entries.front().value;
    if (call.kind == YamlNode::Kind::nothing) call.kind = YamlNode::Kind::map;
    return &call;
  }

  // The map in which a path of the preset begins, and the rest of the path.
  std::pair<YamlNode*, std::string_view> start_of(std::string_view path) {
    return path.starts_with(kCallPath) ? std::pair(only_call(), path.substr(kCallPath.size())) : std::pair(&map_, path);
  }

  // The entry at the path, or one on the way to it that is not a map, such as `retry: none`.
  const YamlEntry* written_at(std::string_view path) {
    auto [node, rest] = start_of(path);
    while (node != nullptr) {
      const std::size_t dot = rest.find('.');
      YamlEntry* entry = node->find(rest.substr(0, dot));
      if (entry == nullptr || dot == std::string_view::npos || !entry->value.is_map()) return entry;
      node = &entry->value;
      rest = rest.substr(dot + 1);
    }
    return nullptr;
  }

  // A proxy's settings may also stand in its call, unless a call policy has the same name.
  void take(const ProductSetting& setting, std::string_view name) {
    const bool may_be_in_call =
        call_policies.find(name) == nullptr &&
        std::ranges::any_of(preset_.values, [](const PresetValue& value) { return value.path.starts_with(kCallPath); });
    for (YamlNode* holder : {&map_, may_be_in_call ? only_call() : nullptr}) {
      const YamlEntry* entry = holder != nullptr ? holder->find(name) : nullptr;
      if (entry == nullptr) continue;
      if (const auto [first, is_new] = given_.emplace(setting.name, *entry); !is_new)
        load_.reporter.error(entry->key_place,
                             first->second.key == name
                                 ? fmt::format("{} is set for both the group and its call; remove one", in_quotes(name))
                                 : two_spellings_text(first->second.key, name));
      erase(*holder, name);
    }
  }

  void mark_given(const ProductSetting& setting, const YamlEntry& entry) {
    product_.given.insert(setting.key());
    places_.emplace(setting.key(), entry.value.place);
  }

  void read(const ProductSetting& setting) {
    for (const std::string_view name : setting.names()) take(setting, name);
    const auto given = given_.find(setting.name);
    if (given == given_.end()) {
      // A wrong value is reported when the group is read.
      const YamlEntry* written = setting.path.empty() ? nullptr : written_at(setting.path);
      if (written == nullptr || !setting.path.ends_with(written->key)) return;
      const bool is_section = written->value.is_map() && preset_.target(setting.path).type == ParameterType::section;
      if ((is_section || written->value.is_text()) &&
          product_.set(setting.key(), is_section ? "true" : written->value.text))
        mark_given(setting, *written);
      return;
    }
    if (setting.treatment == SettingClass::unmodelled)
      load_.unmodelled.push_back({group_, given->second.key, given->second.key_place, std::string(setting.reason),
                                  std::string(setting.nearest),
                                  is_neutral_value(preset_.syntax, setting, given->second.value)});
    if (setting.treatment != SettingClass::modelled) return;
    const Parameter& parameter = *product_.declared().find(setting.name);
    YamlNode node = given->second.value;
    if (parameter.type == ParameterType::text && node.is_list() &&
        std::ranges::all_of(node.items, &YamlNode::is_text)) {
      for (const YamlNode& item : node.items) node.text += item.text + " ";
      node.kind = YamlNode::Kind::text;
    }
    if (parameter.type == ParameterType::text && !node.entries.empty() &&
        std::ranges::all_of(node.entries, &YamlNode::is_text, &YamlEntry::value)) {
      for (const YamlEntry& entry : node.entries) node.text += fmt::format("{}={} ", entry.key, entry.value.text);
      node.kind = YamlNode::Kind::text;
    }
    if (node.is_none()) node = text_node("none", node.place);
    if (node.kind == YamlNode::Kind::nothing) node.place = given->second.key_place;
    mark_given(setting, given->second);
    node.text = in_scenario_language(preset_.syntax, setting, parameter.type, node.text);
    if (node.text == kUnlimited && given->second.value.text != kUnlimited)
      std::ignore = product_.set_value(setting.name, *read_parameter(parameter, highest_text(parameter)), kUnlimited);
    else if ((node.is_none() && is_optional(parameter)) || read_value(load_, parameter, node))
      std::ignore = product_.set(setting.name, node.text);
  }

  const YamlEntry* source_of(const ImpliedValue& value) const {
    for (const auto& [name, entry] : given_)
      if (has_name(name, value.sources)) return &entry;
    return nullptr;
  }

  void write(const ImpliedValue& value) {
    const YamlEntry* source = source_of(value);
    if (const YamlEntry* written = written_at(value.path)) {
      if (source != nullptr)
        load_.reporter.error(
            std::max(source->key_place, written->key_place),
            fmt::format("{} also sets {}; remove one of the two", in_quotes(source->key), in_quotes(written->key)));
      return;
    }
    auto [node, rest] = start_of(value.path);
    if (node == nullptr || !node->is_map()) return;
    const Place key_place = source != nullptr ? source->key_place : place_;
    for (std::size_t dot = rest.find('.'); dot != std::string_view::npos; dot = rest.find('.')) {
      const std::string key(rest.substr(0, dot));
      if (node->find(key) == nullptr) {
        if (source == nullptr &&
            preset_.is_optional_section(value.path.substr(0, value.path.size() - rest.size() + dot)))
          return;
        node->entries.push_back({key, key_place, empty_map()});
      }
      node = &node->find(key)->value;
      rest = rest.substr(dot + 1);
    }
    YamlNode made = value.text == "{}" ? empty_map() : text_node(in_range(value.path, value.text));
    made.place = source != nullptr ? source->value.place : place_;
    node->entries.push_back({std::string(rest), key_place, std::move(made)});
  }

  LoadContext& load_;
  const Preset& preset_;
  YamlNode& map_;
  const Place place_;  // of the preset's name
  const std::string& group_;
  std::vector<Caveat>& caveats_;
  ProductValues product_;
  std::map<std::string_view, YamlEntry> given_;  // under the product's names
  std::map<std::string_view, Place> places_;     // of the values that are given under either name
};

// A product's name for a setting means nothing without the preset.
void refuse_product_names(LoadContext& load, const Preset& preset, const NodeKind& kind, YamlNode& map) {
  for (const ProductSetting& setting : preset.settings)
    for (const std::string_view name : setting.names()) {
      const YamlEntry* entry = map.find(name);
      if (entry == nullptr || setting.treatment == SettingClass::harmless ||
          kind.parameters->find(preset.full_path(name)) != nullptr)
        continue;
      // Such a key is more likely a call policy in the wrong place, and gets the hint for that.
      if (setting.type == ParameterType::section && call_policies.find(name) != nullptr) continue;
      load.reporter.error(entry->key_place,
                          fmt::format("unknown key {}: it is a setting of `like: {}`", in_quotes(name), preset.name));
      erase(map, name);
    }
}

}  // namespace

const Preset* preset_named(const YamlNode& group, std::string_view section) {
  const NodeKind* kind = find_node_kind(text_at(group, "kind"));
  const YamlNode* map = section.empty() ? &group : child(group, section);
  if (kind == nullptr || map == nullptr) return nullptr;
  for (const Preset* preset : presets_of(*kind))
    if (preset->section == section && preset->name == text_at(*map, "like")) return preset;
  return nullptr;
}

std::vector<Caveat> apply_presets(LoadContext& load, YamlNode& root) {
  std::vector<Caveat> caveats;
  YamlEntry* system = root.find("system");
  if (system == nullptr) return caveats;
  for (YamlEntry& entry : system->value.entries) {
    YamlNode& group = entry.value;
    const NodeKind* kind = find_node_kind(text_at(group, "kind"));
    if (kind == nullptr) continue;
    for (const Preset* preset : presets_of(*kind)) {
      if (!preset->section.empty() && group.find(preset->section) == nullptr) continue;
      YamlNode& map = preset->section.empty() ? group : group.find(preset->section)->value;
      const Preset* named = preset_named(group, preset->section);
      if (named == preset) PresetWriter(load, *preset, map, entry.key, caveats).apply();
      if (named == nullptr) refuse_product_names(load, *preset, *kind, map);
    }
  }
  return caveats;
}

std::string without_product_syntax(const Parameter* parameter, const std::string& text) {
  for (const Preset& preset : presets())
    for (const ProductSetting& setting : preset.settings) {
      if (parameter == nullptr || setting.name != parameter->path ||
          preset.parameters().find(setting.name) != parameter)
        continue;
      const std::string own = in_scenario_language(preset.syntax, setting, parameter->type, text);
      return own != text && (own == kUnlimited || (own == "none" && is_optional(*parameter))) ? highest_text(*parameter)
                                                                                              : own;
    }
  return text;
}

std::vector<std::pair<std::string_view, std::string>> preset_defaults(const Preset& preset) {
  std::vector<std::pair<std::string_view, std::string>> defaults;
  for (ImpliedValue& value : implied_values(preset, ProductValues(preset.parameters())))
    defaults.emplace_back(value.path, value.text == kUnlimited ? highest_text(preset.target(value.path)) : value.text);
  return defaults;
}

}  // namespace orrery
