#include "scenario/language/schema.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "base/core/check.h"
#include "base/core/form.h"
#include "base/core/labels.h"
#include "base/core/statistic.h"
#include "base/core/value_text.h"
#include "base/text/json.h"
#include "engine/faults/fault.h"
#include "engine/faults/nemesis.h"
#include "parts/calls/policies.h"
#include "parts/deployment/deployment_settings.h"
#include "parts/kit/metric.h"
#include "patterns/presets.h"
#include "patterns/registry.h"
#include "scenario/language/call_defaults.h"
#include "scenario/language/fields.h"
#include "scenario/language/language.h"
#include "scenario/language/manifest_fragment.h"
#include "scenario/language/manifest_names.h"
#include "scenario/system/derived_settings.h"
#include "scenario/system/regions.h"

namespace orrery {
namespace {

using language::Shape;
using Json = nlohmann::ordered_json;

// The grammar of value_text.h, as far as a regular expression can say it.
#define ORRERY_NUMBER "[+-]?([0-9]+\\.?[0-9]*|\\.[0-9]+)([eE][+-]?[0-9]+)? *"
constexpr std::string_view kDuration = ORRERY_NUMBER "(ns|us|µs|μs|ms|s|min|h)";
constexpr std::string_view kRate = ORRERY_NUMBER "/(s|min|h)";
constexpr std::string_view kSize = ORRERY_NUMBER "([kMG]?B|[KMG]iB)";
constexpr std::string_view kBandwidth = ORRERY_NUMBER "(([kMG]?B|[KMG]iB|[kKMGT]?b)[/p]s|[kKMGT]?bit/s)";
constexpr std::string_view kPercent = ORRERY_NUMBER "%";
constexpr std::string_view kCores = ORRERY_NUMBER "m?";
constexpr std::string_view kMemory = ORRERY_NUMBER "([kMG]?B|[KMG]iB|[kMGT]|[KMGT]i)?";
constexpr std::string_view kName = "[a-z]([a-z0-9]|-(?![0-9]+$))*";
#undef ORRERY_NUMBER
// Text settings that are usually written as lists.
constexpr std::string_view kListSettings[] = {"failover.exclude",
                                              "replication",
                                              "topology_refresh.triggers",
                                              "topics",
                                              "zones.shards",
                                              "zones.ranges",
                                              "authorization.principals",
                                              "attributes",
                                              "checks"};
// Of what has no instances: hosts and faults.
constexpr std::string_view kNumberedName = "[a-z][a-z0-9-]*";
constexpr std::string_view kPercentile = "p(100(\\.0*)?|[0-9]{1,2}(\\.[0-9]*)?)";
constexpr std::string_view kConditionWords =
    "[\\s\\S]*(=|≤|≥| (is|at[ _](most|least)|between|exactly) |invariant| hold)[\\s\\S]*";
constexpr std::string_view kInstantTail = "( [+-] [0-9].*)?";
constexpr std::string_view kLink = "(.+ (->|<->) .+|(zone|region) [^ ]+)";

Json pattern(std::string_view body) { return {{"type", "string"}, {"pattern", fmt::format("^{}$", body)}}; }

Json number_or_pattern(std::string_view type, std::string_view body) {
  Json schema = pattern(body);
  schema["type"] = Json::array({type, "string"});
  schema["minimum"] = 0;
  return schema;
}

// What has no default, and so is `none` when it is absent, may also be said to be `none`.
Json or_none(Json schema) { return {{"anyOf", Json::array({std::move(schema), {{"const", "none"}}})}}; }

// Scripts write an absent value as null.
Json or_absent(Json schema) {
  schema = or_none(std::move(schema));
  schema["anyOf"].push_back({{"type", "null"}});
  return schema;
}

Json number_schema(const Parameter& parameter, std::string_view type) {
  Json schema = {{"type", type}};
  const std::size_t dots = parameter.range.find("..");
  if (dots == std::string_view::npos) return schema;
  const auto bound = [&](std::string_view key, std::string_view text) {
    if (text.empty()) return;
    if (type == "integer") {
      schema[std::string(key)] = read_integer(text).value();
    } else {
      schema[std::string(key)] = read_number(text).value();
    }
  };
  bound("minimum", parameter.range.substr(0, dots));
  bound("maximum", parameter.range.substr(dots + 2));
  return schema;
}

// Editors complete the listed names.
Json statistic_schema() {
  Json names = Json::array({"median"});
  for (const std::string_view name : kCommonStatistics) names.push_back(name);
  return {{"anyOf", Json::array({{{"enum", std::move(names)}}, pattern(kPercentile)})}};
}

Json distribution_schema(std::string_view constant) {
  Json part = {{"type", "object"},
               {"properties", {{"weight", pattern(kPercent)}, {"of", {{"type", "string"}}}}},
               {"required", {"weight", "of"}},
               {"additionalProperties", false}};
  Json mixture = {{"type", "object"},
                  {"properties", {{"mixture", {{"type", "array"}, {"items", std::move(part)}, {"minItems", 1}}}}},
                  {"required", {"mixture"}},
                  {"additionalProperties", false}};
  const std::string one = fmt::format("({}|({}) .+)", constant, fmt::join(distribution_names(), "|"));
  return {{"anyOf", Json::array({pattern(one), std::move(mixture)})}};
}

Json choice_schema(const Parameter& parameter) {
  Json words = Json::array();
  for (const std::string_view word : choice_words(parameter)) {
    words.push_back(word);
    // YAML editors read an unquoted 1.3 as a number.
    if (Json number = parse_json(word); number.is_number()) words.push_back(std::move(number));
  }
  return {{"enum", std::move(words)}};
}

// A word alone where it needs no arguments.
Json forms_schema(const Forms& forms) {
  std::string words;
  for (const Form& form : forms.list) {
    const bool needs_arguments = std::any_of(form.arguments.begin(), form.arguments.end(),
                                             [](const Parameter& one) { return one.default_text.empty(); });
    words += fmt::format("{}{}{}", words.empty() ? "" : "|", form.name, needs_arguments ? " .+" : "( .+)?");
  }
  return pattern(fmt::format("({})", words));
}

Json shares_schema(const Parameter& parameter) {
  Json properties = Json::object();
  for (const std::string_view word : choice_words(parameter)) properties[std::string(word)] = pattern(kPercent);
  return {{"type", "object"},
          {"properties", std::move(properties)},
          {"additionalProperties", allows_other_words(parameter) ? pattern(kPercent) : Json(false)}};
}

Json value_schema(const Parameter& parameter) {
  if (!parameter.no_limit.empty())
    return {{"anyOf", Json::array({value_schema(or_no_limit("", parameter)), {{"const", parameter.no_limit}}})}};
  switch (parameter.type) {
    case ParameterType::boolean: return {{"type", "boolean"}};
    case ParameterType::integer: return number_schema(parameter, "integer");
    case ParameterType::number: return number_schema(parameter, "number");
    case ParameterType::ratio:
    case ParameterType::percent: return pattern(kPercent);
    case ParameterType::cores: return number_or_pattern("number", kCores);
    case ParameterType::memory: return number_or_pattern("number", kMemory);
    case ParameterType::count_or_percent: return number_or_pattern("integer", kPercent);
    case ParameterType::duration: return pattern(kDuration);
    case ParameterType::duration_range: return pattern(fmt::format("{0} *\\.\\. *{0}", kDuration));
    case ParameterType::rate: return pattern(kRate);
    case ParameterType::size: return pattern(kSize);
    case ParameterType::bandwidth: return pattern(kBandwidth);
    case ParameterType::choice: return choice_schema(parameter);
    case ParameterType::name: return pattern(kName);
    case ParameterType::label: return number_or_pattern("number", fmt::format("(.{{1,{}}}|{})", kLabelBytesMax, kName));
    case ParameterType::group_name: return pattern(std::string(kName) + "(/.+)?");
    case ParameterType::text:
      if (parameter.range == kAnyKeys)
        return or_none({{"type", "object"}, {"additionalProperties", {{"type", {"string", "number", "boolean"}}}}});
      if (parameter.range == kCommaSeparated || std::ranges::count(kListSettings, parameter.path) > 0)
        return {{"type", {"string", "array"}}};
      return {{"type", {"string", "number", "boolean"}}};
    case ParameterType::trace: return {{"type", "string"}};
    case ParameterType::distribution: return distribution_schema(kDuration);
    case ParameterType::size_distribution: return distribution_schema(kSize);
    case ParameterType::statistic: return statistic_schema();
    case ParameterType::form: return forms_schema(*parameter.forms);
    case ParameterType::shares: return shares_schema(parameter);
    case ParameterType::section:
      return {{"type", "object"}, {"properties", Json::object()}, {"additionalProperties", false}};
  }
  check_failed("a type of parameters", __FILE__, __LINE__);
}

Json described(Json schema, const Parameter& parameter) {
  if (!parameter.help.empty()) schema["description"] = parameter.help;
  if (parameter.default_text.empty()) return schema;
  if (is_optional(parameter)) {
    schema["default"] = "none";
    return schema;
  }
  // A default is of the type that the schema asks for.
  switch (parameter.type) {
    case ParameterType::boolean: schema["default"] = parameter.default_text == "true"; break;
    case ParameterType::integer: schema["default"] = read_integer(parameter.default_text).value(); break;
    case ParameterType::number: schema["default"] = read_number(parameter.default_text).value(); break;
    case ParameterType::shares: {
      const Shares shares = read_shares(parameter.default_text, choice_words(parameter)).value();
      for (const auto& [word, share] : shares)
        schema["default"][std::string(word)] = fmt::format("{:g}%", share * 100.0);
      break;
    }
    default: schema["default"] = parameter.default_text;
  }
  return schema;
}

Json reference(std::string_view name) { return {{"$ref", fmt::format("#/$defs/{}", name)}}; }

// A short form, a long form, or a list of them.
Json selector_schema() {
  Json one = {{"anyOf", Json::array({{{"type", "string"}}, reference("selector")})}};
  Json list = {{"type", "array"}, {"items", one}, {"minItems", 1}};
  one["anyOf"].push_back(std::move(list));
  return one;
}

Json scalar_schema() { return {{"type", {"string", "number", "boolean"}}}; }
Json list_schema(Json item) { return {{"type", "array"}, {"items", std::move(item)}}; }
Json either_schema(Json one, Json other) { return {{"anyOf", Json::array({std::move(one), std::move(other)})}}; }

// Names of groups and zones may not end in digits; those of hosts may.
Json name_map(const language::Section& section) {
  return {{"type", "object"},
          {"propertyNames", pattern(section.is_literal               ? "[^ .:{}]+"
                                    : &section == &language::handler ? "[a-z][a-z0-9_-]*"
                                    : &section == &language::host    ? kNumberedName
                                                                     : kName)},
          {"additionalProperties", reference(section.name)}};
}

Json shape_schema(const language::Key& key) {
  switch (key.shape) {
    case Shape::value: return value_schema(key.parameter);
    case Shape::fault_id: return pattern(kNumberedName);
    case Shape::selector: return selector_schema();
    case Shape::link: return pattern(kLink);
    case Shape::zone_pair: return pattern(".+ <-> .+");
    case Shape::instant: return pattern(fmt::format("({}|{}(\\.end)?){}", kDuration, kNumberedName, kInstantTail));
    case Shape::moment: return {{"type", "string"}};
    case Shape::window:
    case Shape::range: return pattern(".+\\.\\..+");
    case Shape::path: return pattern("[^.]+(\\.[^.]+)*");
    case Shape::bound: return {{"type", {"string", "number", "boolean"}}};
    case Shape::sentence: return pattern("[^{}]*(\\{[^{}]+\\}[^{}]*)*");
    case Shape::words: return either_schema({{"type", "string"}}, list_schema(scalar_schema()));
    case Shape::seeds: return {{"type", {"string", "integer", "array"}}};
    case Shape::values: return {{"type", "array"}, {"minItems", 1}};
    case Shape::settings: return {{"type", "object"}};
    case Shape::factors:
      return {{"type", "array"},
              {"items", {{"type", "object"}, {"additionalProperties", {{"type", {"array", "string"}}}}}},
              {"minItems", 1}};
    case Shape::texts: return either_schema(scalar_schema(), list_schema(scalar_schema()));
    case Shape::text_map: return {{"type", "object"}, {"additionalProperties", scalar_schema()}};
    case Shape::table: return list_schema(list_schema(scalar_schema()));
    case Shape::faults: return {{"type", "array"}};
    case Shape::reaction:
      return either_schema({{"enum", {"ignore", "continue"}}}, list_schema(reference(key.section->name)));
    case Shape::undo: return either_schema({{"type", "string"}}, list_schema(reference(key.section->name)));
    case Shape::section: return reference(key.section->name);
    case Shape::section_map: return name_map(*key.section);
    case Shape::section_list:
      if (key.section != &language::expectation && key.section != &language::target)
        return list_schema(reference(key.section->name));
      return list_schema(either_schema(reference(key.section->name), pattern(kConditionWords)));
  }
  check_failed("a shape of keys", __FILE__, __LINE__);
}

Json key_schema(const language::Key& key, const language::Section& section) {
  const bool may_be_none = !section.is_literal && !key.required && key.parameter.default_text.empty();
  Json schema = shape_schema(key);
  if (key.short_form != nullptr) schema = either_schema(std::move(schema), reference(key.short_form->name));
  if (may_be_none) schema = or_absent(std::move(schema));
  return described(std::move(schema), key.parameter);
}

Json object_schema(const language::Section& section) {
  Json properties = Json::object();
  Json required = Json::array();
  for (const language::Key& key : section.keys) {
    properties[std::string(key.name())] = key_schema(key, section);
    if (key.required) required.push_back(key.name());
  }
  Json schema = {{"type", "object"}, {"description", section.help}, {"properties", std::move(properties)}};
  if (!required.empty()) schema["required"] = std::move(required);
  schema["additionalProperties"] = false;
  if (section.may_be_text) schema["type"] = Json::array({"string", "number", "boolean", "object"});
  return schema;
}

// A dotted path is a map in a map.
void add_parameter(Json& object, std::string_view path, const Parameter& parameter) {
  const std::size_t dot = path.find('.');
  const std::string key(path.substr(0, dot));
  Json& properties = object["properties"];
  if (dot != std::string_view::npos) {
    if (!properties.contains(key))
      properties[key] = {{"type", "object"}, {"properties", Json::object()}, {"additionalProperties", false}};
    add_parameter(properties[key], path.substr(dot + 1), parameter);
    return;
  }
  const bool may_be_none = is_optional(parameter) && parameter.type != ParameterType::section;
  properties[key] = described(may_be_none ? or_absent(value_schema(parameter)) : value_schema(parameter), parameter);
  if (parameter.default_text.empty() && !is_derivable(parameter)) object["required"].push_back(key);
}

void add_parameters(Json& object, const Parameters& parameters) {
  for (const Parameter& parameter : parameters.own()) add_parameter(object, parameter.path, parameter);
  // A section may be `none` once all that is below it is in. An inner section is declared after the one around it.
  const std::vector<Parameter> rows(parameters.own().begin(), parameters.own().end());
  for (auto row = rows.rbegin(); row != rows.rend(); ++row) {
    const Parameter& parameter = *row;
    if (parameter.type != ParameterType::section) continue;
    Json* inner = &object;
    for (const std::string_view key : parts_between(parameter.path, "."))
      inner = &(*inner)["properties"][std::string(key)];
    Json& section = *inner;
    section.erase("default");
    section.erase("description");
    section = described(or_absent(std::move(section)), parameter);
    if (parameter.range == kSharedSection) section = reference(parameter.path);
  }
}

// The loader checks what stands below a key of a manifest.
void finish_deployment_map(Json& object, const std::string& path) {
  for (const auto& item : object["properties"].items())
    if (item.value().contains("properties")) finish_deployment_map(item.value(), path + "." + item.key());
  for (const std::string_view key : manifest_keys(path))
    if (!object["properties"].contains(key))
      object["properties"][std::string(key)] = {{"description", "Alias of a setting, as in a Kubernetes manifest"}};
  const Parameter* section = deployment::settings().find(path);
  if (section == nullptr) return;
  object.erase("default");
  object.erase("description");
  object = described(or_absent(std::move(object)), *section);
}

Json deployment_schema() {
  Json group = Json::object();
  for (const Parameter& parameter : deployment::settings()) add_parameter(group, parameter.path, parameter);
  Json schema = group["properties"]["deployment"];
  finish_deployment_map(schema, "deployment");
  return schema;
}

Json call_schema() {
  Json schema = object_schema(language::call);
  add_parameters(schema, call_policies);
  schema.erase("required");  // see schema_text
  return schema;
}

// The products' names for settings. A proxy's preset also gives its call a timeout, and its names may stand there too.
void add_product_settings(Json& group, const Preset& preset) {
  Json& object = preset.section.empty() ? group : group["properties"][std::string(preset.section)]["anyOf"][0];
  std::vector<Json*> holders{&object["properties"]};
  if (std::ranges::any_of(preset.values, [](const PresetValue& value) { return value.path.starts_with(kCallPath); })) {
    if (!group.contains("if")) {
      group["if"] = {{"required", {"like"}}};
      group["else"]["properties"]["calls"] = group["properties"]["calls"];
      group["properties"]["calls"] = {{"type", "object"},
                                      {"description", language::group.find("calls")->parameter.help},
                                      {"additionalProperties", or_none(call_schema())}};
    }
    holders = {&group["properties"]["calls"]["additionalProperties"]["anyOf"][0]["properties"], &group["properties"]};
  }
  std::vector<std::pair<std::string, bool>> names;
  for (const ProductSetting& setting : preset.settings)
    for (const std::string_view name : setting.names())
      names.emplace_back(name, setting.treatment == SettingClass::modelled);
  for (Json* properties : holders)  // the inner one first: a new key moves what its object contains
    for (const auto& [name, has_effect] : names) {
      if (properties != holders.back() && call_policies.find(name) != nullptr) continue;
      Json schema = {{"type", {"string", "number", "boolean", "array", "object"}},
                     {"description", fmt::format("{}, with `like: {}`",
                                                 has_effect ? "Alias of a setting" : "Not modelled", preset.name)}};
      // The kind's setting of the same name also takes the product's spelling of its values.
      if (properties->contains(name)) {
        const Json own = (*properties)[name];
        schema = either_schema(own.contains("anyOf") ? own["anyOf"][0] : own, scalar_schema());
        for (const char* key : {"description", "default"})
          if (own.contains(key)) schema[key] = own[key];
      }
      (*properties)[name] = std::move(schema);
    }
}

Json kind_schema(const NodeKind& kind) {
  Json schema = object_schema(language::group);
  schema["description"] = kind.help;
  schema["properties"]["kind"] = {{"const", kind.name}, {"description", kind.help}};
  if (!has_steps(kind)) schema["properties"].erase("handles");
  if (!kind.caller) schema["properties"].erase("calls");
  add_parameters(schema, *kind.parameters);
  for (const Preset* preset : presets_of(kind)) add_product_settings(schema, *preset);
  return schema;
}

Json verb_schema(const FaultVerb& verb) {
  Json schema = object_schema(language::fault);
  schema["description"] = verb.help;
  const bool is_link = verb.target == FaultTarget::link;
  Json target = is_link ? pattern(kLink) : selector_schema();
  target["description"] = verb.help;
  const std::string name(verb.name.text());
  schema["properties"][name] = std::move(target);
  schema["required"].push_back(name);
  add_parameters(schema, *verb.options);
  if (!verb.lasting || verb.name == kRolloutUndoVerb)
    for (const char* key : {"for", "during"}) schema["properties"].erase(key);
  Json schedules = Json::array();
  for (const char* key : {"at", "every", "during"})
    if (schema["properties"].contains(key)) schedules.push_back({{"required", {key}}});
  schema["oneOf"] = std::move(schedules);
  return schema;
}

// One of the definitions, chosen by what is there, so that an editor completes and complains for that one only.
Json one_of_definitions(const std::vector<std::string>& names) {
  Json choices = Json::array();
  for (const std::string& name : names) choices.push_back(reference(name));
  return {{"oneOf", std::move(choices)}};
}

Json expectation_schema() {
  Json schema = object_schema(language::expectation);
  Json metrics = Json::array();
  for (const Metric* metric : orrery::metrics()) metrics.push_back(metric->name);
  for (const auto& [name, metric] : delay_metrics()) metrics.push_back(name);
  schema["properties"]["metric"] = {{"enum", std::move(metrics)},
                                    {"description", language::expectation.find("metric")->parameter.help}};
  schema["oneOf"] = Json::array();
  for (const char* key : {"invariants", "metric", "event", "state"}) schema["oneOf"].push_back({{"required", {key}}});
  return schema;
}

Json network_schema() {
  Json schema = object_schema(language::network);
  Json names = Json::array();
  for (const Region& region : regions()) names.push_back(region.name);
  schema["properties"]["regions"] = {{"type", "array"},
                                     {"items", {{"enum", std::move(names)}}},
                                     {"minItems", 1},
                                     {"uniqueItems", true},
                                     {"description", language::network.find("regions")->parameter.help}};
  return schema;
}

Json nemesis_schema() {
  Json schema = object_schema(language::nemesis);
  Json kinds = Json::array();
  for (const std::string_view kind : nemesis_kinds()) kinds.push_back(kind);
  schema["properties"]["kinds"] = {{"type", "array"},
                                   {"items", {{"enum", std::move(kinds)}}},
                                   {"minItems", 1},
                                   {"uniqueItems", true},
                                   {"description", language::nemesis.find("kinds")->parameter.help}};
  add_parameters(schema, nemesis_parameters);
  // What a profile may say otherwise has no one default.
  for (const Parameter& parameter : nemesis_parameters)
    schema["properties"][std::string(parameter.path)].erase("default");
  return schema;
}

Json definitions() {
  Json defs = Json::object();
  for (const language::Section* section : language::sections())
    if (section != &language::scenario && section != &language::experiment && section != &language::published &&
        section != &language::target)
      defs[std::string(section->name)] = object_schema(*section);
  defs["network"] = network_schema();
  defs["expectation"] = expectation_schema();
  defs["nemesis"] = nemesis_schema();
  defs["call"] = call_schema();
  defs["deployment"] = deployment_schema();

  std::vector<std::string> names;
  for (const NodeKind& kind : node_kinds()) {
    names.push_back(fmt::format("group-{}", kind.name));
    defs[names.back()] = kind_schema(kind);
  }
  defs["group"] = one_of_definitions(names);

  names.clear();
  for (const FaultVerb& verb : fault_verbs()) {
    names.push_back(fmt::format("fault-{}", verb.name.text()));
    defs[names.back()] = verb_schema(verb);
  }
  defs["fault"] = one_of_definitions(names);
  return defs;
}

Json top_schema(const language::Section& section) {
  Json schema = object_schema(section);
  schema["properties"][std::string(section.keys.front().name())]["const"] = section.version;
  schema["patternProperties"] = {{"^(x-|\\$schema$)", Json::object()}};
  return schema;
}

std::string whole_schema(const language::Section& section, const Json& top, Json defs) {
  Json schema = {{"$schema", "https://json-schema.org/draft/2020-12/schema"},
                 {"title", fmt::format("Orrery {}", section.name)}};
  schema.update(top);
  schema["$defs"] = std::move(defs);
  constexpr int kIndent = 2;
  return dump_json(schema, kIndent) + "\n";
}

}  // namespace

// A call needs a timeout unless the defaults or a preset give it one.
std::string schema_text() {
  Json top = top_schema(language::scenario);
  top["if"]["required"] = {kCallDefaults};
  top["if"]["properties"][std::string(kCallDefaults)] = {{"type", "object"}, {"required", {"timeout"}}};
  Json& group = top["else"]["properties"]["system"]["additionalProperties"];
  group["if"]["required"] = {"like"};
  group["else"]["properties"]["calls"]["additionalProperties"]["required"] = {"timeout"};
  return whole_schema(language::scenario, top, definitions());
}

std::string experiment_schema_text() {
  Json target = object_schema(language::target);
  for (const char* key : {"metric", "invariants"}) target["oneOf"].push_back({{"required", {key}}});
  return whole_schema(language::experiment, top_schema(language::experiment),
                      {{std::string(language::published.name), object_schema(language::published)},
                       {std::string(language::target.name), std::move(target)}});
}

std::string schema_text(language::Format format) {
  const language::Section& top = *format.front();
  Json defs = Json::object();
  for (const language::Section* section : format.subspan(1)) defs[std::string(section->name)] = object_schema(*section);
  return whole_schema(top, top_schema(top), std::move(defs));
}

}  // namespace orrery
