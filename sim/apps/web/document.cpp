// The scenario's text: its errors, knobs and completions, and the edits that the page's controls make.
#include <algorithm>
#include <charconv>
#include <cmath>

#include <fmt/format.h>

#include "apps/web/handlers.h"
#include "scenario/document/text_file.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/editing/completion.h"
#include "scenario/editing/knob_scale.h"
#include "scenario/editing/knob_values.h"
#include "scenario/editing/load_level.h"
#include "scenario/editing/setting_field.h"
#include "scenario/migration/migration.h"
#include "view/actions/branch_scenario.h"
#include "view/actions/card_places.h"
#include "view/comparison/changed_example.h"

namespace orrery::web {
namespace {

std::uint64_t seed_of(const Json& request) {
  const std::string text = request.at("seed");
  std::uint64_t seed = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), seed);
  if (error == std::errc() && end == text.data() + text.size()) return seed;
  throw std::runtime_error(fmt::format("expected a seed, which is a whole number from 0, found '{:.40}'", text));
}

tl::expected<Scenario, Diagnostics> load(const Json& request) {
  const ScenarioText text = text_of(request);
  const YamlNode root = parse_map(text.text).value_or(empty_map());
  std::string chosen;
  for (const YamlNode* variant : items_at(root, "variants"))
    if (const std::string id = text_at(*variant, "id"); chosen.empty() || id == request.value("variant", ""))
      chosen = id;
  LoadOptions options{chosen, {}, true};
  for (const Json& one : request.value("overrides", Json::array()))
    options.overrides.emplace_back(one.at("path").get<std::string>(), one.at("value").get<std::string>());
  return load_scenario_text(text, options);
}

Json problems_json(const Diagnostics& diagnostics) {
  Json all = Json::array();
  for (const Diagnostic& one : diagnostics)
    all.push_back({{"severity", one.severity == Diagnostic::Severity::error ? "error" : "warning"},
                   {"line", one.line},
                   {"column", one.column},
                   {"message", one.note.empty() ? one.text : one.text + "; " + one.note}});
  return all;
}

// A knob for each value in the map, except kinds and the names of groups.
void add_written_knobs(const YamlNode& system, const YamlNode& map, const std::string& prefix,
                       std::vector<Knob>& knobs) {
  for (const YamlEntry& entry : map.entries) {
    const std::string path = prefix + entry.key;
    add_written_knobs(system, entry.value, path + ".", knobs);
    if (entry.value.is_text() && entry.key != "kind" && system.find(entry.value.text) == nullptr)
      knobs.push_back({"system." + path, path, {}, {}, {}});
  }
}

// A scenario that lists no knobs, like most of a lesson's, offers the values that its groups set.
std::vector<editing::KnobValue> knobs_of(const Scenario& scenario) {
  std::vector<Knob> knobs = scenario.knobs;
  if (knobs.empty()) {
    const YamlNode root = editing::treeOf(scenario.source, scenario.variant).value_or(empty_map());
    if (const YamlNode* system = child(root, "system")) add_written_knobs(*system, *system, "", knobs);
  }
  auto values =
      editing::knobValues(scenario.source, knobs, scenario.variant).value_or(std::vector<editing::KnobValue>());
  if (scenario.knobs.empty())
    std::erase_if(values, [](const editing::KnobValue& one) { return one.parameter == nullptr; });
  return values;
}

// A knob with a range gets the positions of its slider as `values`.
Json knob_json(const editing::KnobValue& one) {
  const Knob& knob = one.knob;
  Json json{
      {"path", knob.path},     {"label", knob.label.empty() ? knob.path : knob.label},        {"value", one.value},
      {"values", knob.values}, {"help", one.parameter != nullptr ? one.parameter->help : ""}, {"missing", one.missing}};
  const auto scale = editing::KnobScale::of(knob, one.parameter);
  if (!scale) return json;
  const double step = scale->step(), first = std::floor(scale->low() / step + 1e-9);
  for (int i = 0; (first + i - 1 + 1e-9) * step < scale->high(); ++i)
    json["values"].push_back(scale->text(std::clamp((first + i) * step, scale->low(), scale->high())));
  json["position"] = std::round(scale->read(one.value).value_or(scale->low()) / step - first);
  return json;
}

EditedText with_knob(const Scenario& scenario, const std::string& path, const std::string& value) {
  for (const editing::KnobValue& one : knobs_of(scenario)) {
    if (one.knob.path != path) continue;
    const bool is_verbatim = one.parameter == nullptr || std::ranges::count(one.knob.values, value) > 0;
    return editing::withSetting(scenario.source, scenario.variant, path,
                                is_verbatim ? value : editing::changeOf({path, *one.parameter, one.value}, value).yaml);
  }
  return tl::unexpected("the scenario has no setting " + path);
}

}  // namespace

ScenarioText text_of(const Json& request) {
  if (request.contains("challenge")) return stage_text_of(request);
  const std::string name = request.at("scenario");
  if (!request.contains("text")) return required(read_scenario_text(name).map_error(&Diagnostics::str));
  auto text = check_text(request.at("text"));
  if (text) return scenario_text_as(*std::move(text), name);
  const TextFault& fault = text.error();
  throw std::runtime_error(
      Diagnostic{Diagnostic::Severity::error, name, fault.line, fault.column, fault.text, {}, {}}.str());
}

Scenario scenario_of(const Json& request) {
  Scenario scenario = required(load(request).map_error(&Diagnostics::str));
  if (request.contains("seed")) scenario.seed = seed_of(request);
  return scenario;
}

Json on_read(const Json& request) { return {{"text", text_of(request).text}}; }

// If the text is a changed example or has old names, the answer is about its own `text`, which the page then takes
// over.
Json on_check(const Json& given) {
  Json request = given;
  const ScenarioText source = text_of(given);
  const std::string edited = migration::editable_text(view::withOriginalSetAside(source));
  if (edited != source.text) request["text"] = edited;
  const auto scenario = load(request);
  if (!scenario) return {{"problems", problems_json(scenario.error())}};
  Json variants = Json::array(), knobs = Json::array();
  for (const Variant& variant : scenario->variants)
    variants.push_back({{"id", variant.id}, {"title", variant.title.empty() ? variant.id : variant.title}});
  for (const editing::KnobValue& knob : knobs_of(*scenario)) knobs.push_back(knob_json(knob));
  const editing::LoadLevel level = editing::loadLevelOf(*scenario);
  const Json outline{{"seed", std::to_string(scenario->seed)},
                     {"variant", scenario->variant},
                     {"variants", std::move(variants)},
                     {"knobs", std::move(knobs)},
                     {"load", level.amount},
                     {"loadText", level.text}};
  Json answer{{"problems", problems_json(scenario->warnings)}, {"outline", outline}};
  if (edited != source.text) answer["text"] = edited;
  return answer;
}

Json on_complete(const Json& request) {
  const auto found =
      editing::completionsAt(request.at("text").get<std::string>(), request.at("before").get<std::string>());
  Json options = Json::array();
  for (const editing::Completion& one : found.all) options.push_back({{"label", one.text}, {"info", one.help}});
  return {{"typed", found.typed}, {"options", std::move(options)}};
}

Json on_edit(const Json& request) {
  if (request.contains("seed")) return {{"text", required(view::withSeed(text_of(request).text, seed_of(request)))}};
  if (request.contains("places"))
    return {{"text", required(view::withPlaces(text_of(request).text, request["places"].get<CardPlaces>()))}};
  const Scenario scenario = scenario_of(request);
  const EditedText text = request.contains("factor") ? editing::withLoadScaled(scenario, request.at("factor"))
                                                     : with_knob(scenario, request.at("path"), request.at("value"));
  return {{"text", view::withOriginalSetAside(scenario_text_as(required(text), scenario.name))}};
}

}  // namespace orrery::web
