#include "study/builder/part_form.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "base/input/data_files.h"
#include "base/text/quoted.h"
#include "base/text/replace.h"
#include "parts/calls/policies.h"
#include "parts/kit/steps.h"
#include "patterns/registry.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/editing/handlers.h"
#include "scenario/editing/knob_values.h"
#include "scenario/expectations/condition_words.h"
#include "scenario/faults/read_faults.h"
#include "scenario/language/call_defaults.h"
#include "scenario/language/language.h"
#include "scenario/language/settings.h"

namespace orrery::builder {

namespace {

constexpr std::string_view kMainPolicies[] = {"timeout", "retry",       "retry.max_attempts",   "retry.backoff",
                                              "breaker", "breaker.per", "breaker.failure_rate", "breaker.wait_open"};

void readValue(const YamlNode& root, const std::string& path, editing::SettingField& field) {
  // A product's preset and `call_defaults` change the defaults.
  const auto setting = find_setting(root, path);
  if (setting && setting->parameter != nullptr) field.parameter.default_text = setting->parameter->default_text;
  field.value = editing::givenValue(root, path).value_or("");
  std::ranges::replace(field.value, '\n', ' ');
  field.value.erase(field.value.find_last_not_of(' ') + 1);
  if (field.parameter.type == ParameterType::section && (!field.value.empty() || (setting && setting->inherited)))
    field.value = field.value == "none" ? "" : editing::kSectionOn;
}

// The main fields are the named ones, in that order, and then those that the scenario gives a value.
void finishForm(PartForm& form, const YamlNode& root, std::span<const std::string_view> main) {
  for (editing::SettingField& field : form.fields) {
    if (field.value.empty()) readValue(root, form.pathOf(field.path), field);
    field.isMain = field.parameter.type != ParameterType::group_name &&
                   (!field.value.empty() || std::ranges::count(main, field.path) > 0);
  }
  // A section stays above its settings.
  const auto head = [](std::string_view path) { return path.substr(0, path.find('.')); };
  std::ranges::stable_sort(form.fields, {}, [&](const editing::SettingField& field) {
    return std::ranges::find(main, head(field.path), head) - main.begin();
  });
}

PartForm scenarioForm(const YamlNode& root) {
  PartForm form{"Scenario and network"};
  for (const std::string_view key : {"title", "story", "run_for", "warm_up"})
    form.fields.push_back(editing::fieldOf(language::scenario.find(key)->parameter));
  for (const language::Key& key : language::network.keys)
    if (key.shape == language::Shape::value) form.fields.push_back(editing::fieldOf(key.parameter, "network."));
  for (const Parameter& policy : call_policies) form.fields.push_back(editing::fieldOf(policy, "call_defaults."));
  constexpr std::string_view kMain[] = {"title", "run_for", "network.preset", "network.latency"};
  finishForm(form, root, kMain);
  return form;
}

// "step 2.1 of GET /cart: at once"
void addStepField(PartForm& form, const std::string& prefix, const editing::HandlerStep& step, std::string_view key) {
  editing::SettingField& field = form.fields.emplace_back(editing::fieldOf(
      language::step.find(key)->parameter,
      fmt::format("{}handles.{}.{}.", prefix, path_key_text(step.handler), path_from_keys(step.keys))));
  std::string number;
  for (std::size_t i = 1; i < step.keys.size(); i += 2) number += (i > 1 ? "." : "") + step.keys[i];
  field.label = fmt::format("step {} of {}: {}", number, step.handler, replaced_all(key, "_", " "));
}

// Enough of the group for the conditions on its handlers: which of them there are, and which values they set.
GroupSpec specWithHandlers(const YamlNode& root, const std::string& group, const YamlNode& handles) {
  GroupSpec spec = specIn(root, group);
  spec.operations = operations_of(*spec.kind, spec.values);
  for (const YamlEntry& entry : handles.entries) {
    if (entry.value.is_none()) continue;
    steps::Handler& handler = spec.handlers.emplace_back(steps::Handler{.name = Name(kept_text(entry.key))});
    if (entry.value.find("service_time") != nullptr) handler.service_time = Distribution();
    if (entry.value.find("error_rate") != nullptr) handler.error_rate = 0;
  }
  return spec;
}

// Each handler can have a time and an error rate of its own, which replace those of the group, and its steps replace
// `calling`. A replaced field is left out, unless its value is given and so has to be removed.
void addHandlerFields(PartForm& form, const YamlNode& root, const std::string& group, const YamlNode& handles) {
  const GroupSpec spec = specWithHandlers(root, group, handles);
  std::erase_if(form.fields, [&](const editing::SettingField& field) {
    const bool isReplaced = field.path == "calling" ? !spec.handlers.empty()
                                                    : language::handler.find(field.path) != nullptr &&
                                                          !meets_needs(spec, "a handler without " + field.path);
    return isReplaced && !editing::givenValue(root, form.pathOf(field.path));
  });
  for (const YamlEntry& handler : handles.entries)
    for (const auto& [key, label] :
         {std::pair("service_time", "service time"), std::pair("error_rate", "error rate")}) {
      editing::SettingField& field = form.fields.emplace_back(editing::fieldOf(
          language::handler.find(key)->parameter, fmt::format("handles.{}.", path_key_text(handler.key))));
      field.label = fmt::format("{} of {}", label, handler.key);
    }
  for (const editing::HandlerStep& step : editing::stepsOf(handles))
    for (const std::string_view key : {"work", "delay", "error_rate"})
      if (step.target.empty() && step.node->find(key) != nullptr) addStepField(form, "", step, key);
}

// A call's `operation` and `times` are only the defaults of its steps. They are left out if no step takes them.
void addFieldsOfCallSteps(PartForm& form, const YamlNode& root, const GroupLink& call, const YamlNode& handles) {
  std::vector<editing::HandlerStep> steps = editing::stepsOf(handles);
  std::erase_if(steps, [&](const editing::HandlerStep& step) { return step.target != call.to; });
  std::erase_if(form.fields, [&](const editing::SettingField& field) {
    const auto setsOwn = [&](const editing::HandlerStep& step) { return step.node->find(field.path) != nullptr; };
    return (field.path == "operation" || field.path == "times") && !steps.empty() &&
           std::ranges::all_of(steps, setsOwn) && !editing::givenValue(root, form.pathOf(field.path));
  });
  for (const editing::HandlerStep& step : steps)
    for (const std::string_view key : {"operation", "times", "at_once", "chance", "delay"})
      if (step.node->is_map()) addStepField(form, fmt::format("system.{}.", call.from), step, key);
}

PartForm groupForm(const YamlNode& root, const std::string& group) {
  const NodeKind* kind = editing::kindOfGroup(root, group);
  if (kind == nullptr) return {};
  PartForm form{group, std::string(kind->name), fmt::format("system.{}.", group)};
  form.fields.push_back({std::string(kNameField), {kNameField, ParameterType::name, "", "", kind->help}, group});
  for (const Parameter& parameter : *kind->parameters) form.fields.push_back(editing::fieldOf(parameter));
  for (const language::Key& key : language::group.keys)
    if (key.name() != "kind" && key.name() != "left_out" && key.section == nullptr &&
        (key.name() != "count" || !kind->is_single))
      form.fields.push_back(editing::fieldOf(key.parameter));
  if (const YamlNode* handles = yaml_at(root, {"system", group, "handles"}); handles != nullptr && has_steps(*kind))
    addHandlerFields(form, root, group, *handles);
  std::vector<std::string_view> main{kNameField, "count"};
  main.insert(main.end(), kind->main_settings.begin(), kind->main_settings.end());
  if (const auto time = std::ranges::find(main, "service_time"); time != main.end()) main.insert(time + 1, "handles");
  finishForm(form, root, main);
  return form;
}

PartForm linkForm(const YamlNode& root, const GroupLink& link) {
  if (std::ranges::count(linksOf(root, link.from), link) == 0) return {};
  PartForm form{link.text()};
  if (link.setting.empty()) {
    form.prefix = link.path() + ".";
    for (const Parameter& policy : call_policies) form.fields.push_back(editing::fieldOf(policy));
    if (const YamlNode* handles = yaml_at(root, {"system", link.from, "handles"}))
      addFieldsOfCallSteps(form, root, link, *handles);
    finishForm(form, root, kMainPolicies);
  } else {
    form.prefix = fmt::format("system.{}.", link.from);
    form.fields = {editing::fieldOf(*editing::kindOfGroup(root, link.from)->parameters->find(link.setting))};
    form.fields.front().value = link.to;
  }
  return form;
}

PartForm faultForm(const YamlNode& root, const std::string& id) {
  const YamlNode* fault = node_at_keys(root, {"faults", id});
  if (fault == nullptr) return {};
  PartForm form{.subtitle = "fault", .prefix = fmt::format("faults.{}.", id)};
  std::vector<std::string_view> main;
  for (const YamlEntry& entry : fault->entries) {
    const FaultVerb* verb = find_fault_verb(entry.key);
    if (verb == nullptr || !form.fields.empty()) continue;
    form.title = fmt::format("{} {}", verb->told.empty() ? entry.key + ":" : verb->told.text(), flow_text(entry.value));
    form.fields.push_back(editing::fieldOf({verb->name.text(), ParameterType::text, "", "", verb->help}));
    main = {verb->name.text()};
    if (child(*fault, "during") == nullptr && child(*fault, "every") == nullptr) main.emplace_back("at");
    if (child(*fault, "during") == nullptr && verb->lasting) main.emplace_back("for");
    for (const Parameter& option : *verb->options) form.fields.push_back(editing::fieldOf(option));
  }
  for (const language::Key& key : language::fault.keys)
    if (key.name() != "id") form.fields.push_back(editing::fieldOf(key.parameter));
  finishForm(form, root, main);
  return form;
}

PartForm expectationForm(const YamlNode& root, const std::string& position) {
  const YamlNode* written = yaml_at(root, {"expect", position});
  if (written == nullptr) return {};
  const YamlNode expectation = expectation_map(*written);
  PartForm form{.subtitle = "expectation"};
  for (const language::Key& key : language::expectation.keys) {
    editing::SettingField& field = form.fields.emplace_back(editing::fieldOf(key.parameter));
    if (const YamlNode* value = child(expectation, key.name())) field.value = flow_text(*value);
    field.isMain = !field.value.empty() || (key.name() == "during" && child(expectation, "metric") != nullptr);
    if (field.value.empty() || key.name() == "hint") continue;
    const std::string value = replaced_all(in_prose(field.value), "..", " to ");
    if (key.name() == "stat")
      form.title.insert(0, value + " ");
    else if (form.title.empty())
      form.title = value == "all" ? "all invariants" : value;
    else
      form.title += fmt::format(" {} {}", key.name(), value);
    std::ranges::replace(form.title, '_', ' ');
  }
  std::ranges::stable_partition(form.fields, [](const editing::SettingField& field) {
    return field.isMain && (field.path.starts_with("at_") || field.path == "is");
  });
  return form;
}

}  // namespace

std::string GroupLink::path() const {
  return fmt::format("system.{}.{}", from, setting.empty() ? "calls." + to : setting);
}

std::string GroupLink::text() const {
  std::string how = setting.empty() ? "calls" : setting;
  std::ranges::replace(how, '_', ' ');
  // A setting is a verb, as `subscribes_to` is, or a noun such as `directory`.
  const bool isVerb = how.ends_with(" to") || how == "calls";
  return isVerb ? fmt::format("{} {} {}", from, how, to) : fmt::format("{} uses {} as its {}", from, to, how);
}

PartForm formOf(const YamlNode& root, const ScenarioPart& part) {
  using enum ScenarioPart::Type;
  switch (part.type) {
    case scenario: return scenarioForm(root);
    case group: return groupForm(root, part.name);
    case link: return linkForm(root, part.link);
    case fault: return faultForm(root, part.name);
    case expectation: return expectationForm(root, part.name);
  }
  return {};
}

GroupSpec specIn(const YamlNode& root, const std::string& group, const std::string& directory) {
  const NodeKind* kind = editing::kindOfGroup(root, group);
  GroupSpec spec{group, kind, ParameterValues(*kind->parameters)};
  for (const Parameter& parameter : kind->parameters->own())
    if (parameter.type != ParameterType::section)
      if (const auto value = editing::givenValue(root, fmt::format("system.{}.{}", group, parameter.path)))
        std::ignore = spec.values.set(parameter.path, *value, DataFiles(directory));
  return spec;
}

bool hasLeader(const YamlNode& root, const std::string& group) {
  using enum StoreRole::Replication;
  const NodeKind* kind = editing::kindOfGroup(root, group);
  return kind != nullptr && kind->store &&
         (kind->store->replication == primary || kind->store->replication == consensus);
}

// The defaults of a breaker need 100 calls to trip and then wait a minute, which is longer than most runs. One failing
// instance of several would not trip a breaker that they share.
std::string startingSection(const YamlNode& root, const ScenarioPart& part, std::string_view path) {
  if (part.type != ScenarioPart::Type::link || path != "breaker") return std::string(editing::kSectionOn);
  if (inherited_policy(root, part.link.path() + ".breaker")) return std::string(editing::kSectionOn);
  const bool isSingle = editing::givenValue(root, fmt::format("system.{}.count", part.link.to)).value_or("1") == "1";
  return fmt::format("{{ {}window: {{ calls: 10 }}, wait_open: 1s, half_open_calls: 3 }}",
                     isSingle || hasLeader(root, part.link.to) ? "" : "per: endpoint, ");
}

std::vector<GroupLink> linksOf(const YamlNode& root, const std::string& group) {
  std::vector<GroupLink> found;
  const NodeKind* kind = editing::kindOfGroup(root, group);
  if (kind == nullptr) return found;
  if (const YamlNode* calls = yaml_at(root, {"system", group, "calls"}))
    for (const YamlEntry& call : calls->entries) found.push_back({group, {}, call.key});
  for (const Parameter& parameter : *kind->parameters) {
    if (parameter.type != ParameterType::group_name) continue;
    GroupLink link{group, std::string(parameter.path), {}};
    link.to = editing::givenValue(root, link.path()).value_or("none");
    if (link.to != "none") found.push_back(std::move(link));
  }
  return found;
}

std::vector<ScenarioPart> partsOf(const YamlNode& root) {
  using enum ScenarioPart::Type;
  std::vector<ScenarioPart> parts;
  if (const YamlNode* system = child(root, "system"))
    for (const YamlEntry& entry : system->entries) {
      if (editing::kindOfGroup(root, entry.key) != nullptr) parts.push_back({group, entry.key});
      for (GroupLink& one : linksOf(root, entry.key)) parts.push_back({link, {}, std::move(one)});
    }
  const std::vector<const YamlNode*> faults = items_at(root, "faults"), expectations = items_at(root, "expect");
  for (std::size_t i = 0; i < faults.size(); ++i)
    if (faults[i]->is_map()) parts.push_back({fault, fault_id(*faults[i], i)});
  for (std::size_t i = 0; i < expectations.size(); ++i)
    if (expectation_map(*expectations[i]).is_map()) parts.push_back({expectation, std::to_string(i)});
  parts.push_back({scenario});
  return parts;
}

}  // namespace orrery::builder
