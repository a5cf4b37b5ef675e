#include "models/system_builder.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "core/value_text.h"
#include "input/data_files.h"
#include "models/knob_values.h"
#include "patterns/registry.h"
#include "scenario/checks/check_links.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_writer.h"
#include "scenario/language/language.h"
#include "services/calls/policies.h"

namespace orrery::gui {

namespace {

std::string groupOfTarget(const std::string& target) { return target.substr(0, target.find('/')); }

std::string pathOfLink(const GroupLink& link) {
  return fmt::format("system.{}.{}", link.from, link.setting.empty() ? "calls." + link.to : link.setting);
}

bool mentionsGroup(const std::string& error, const std::string& group) {
  return error.find(in_quotes(group)) != std::string::npos;
}

}  // namespace

SystemBuilder::SystemBuilder(ScenarioText source, std::string variant)
    : source_(std::move(source)),
      variant_(std::move(variant)),
      root_(treeOf(source_.text, variant_).value_or(empty_map())),
      errors_(errorsOf(source_.text)) {}

std::vector<std::string> SystemBuilder::errorsOf(const std::string& text) const {
  if (lastChecked_ && lastChecked_->first == text) return lastChecked_->second;
  ScenarioText edited = source_;
  edited.text = text;
  ParsedScenario parsed(edited);
  // Each value of a knob costs a validation, and a menu of links needs many. The editor still checks them.
  parsed.drop_knobs();
  const auto scenario = parsed.load();
  std::vector<std::string> errors;
  if (!scenario) {
    errors.reserve(scenario.error().size());
    for (const Diagnostic& error : scenario.error()) errors.push_back(error.text);
  }
  lastChecked_.emplace(text, errors);
  return errors;
}

std::string SystemBuilder::newError(const std::string& edited) const {
  for (const std::string& error : errorsOf(edited))
    if (std::ranges::count(errors_, error) == 0) return error;
  return {};
}

std::vector<std::string> SystemBuilder::groups() const {
  std::vector<std::string> names;
  if (const YamlNode* system = yaml_at(root_, {"system"}))
    for (const YamlEntry& group : system->entries)
      if (kindOf(group.key) != nullptr) names.push_back(group.key);
  return names;
}

const NodeKind* SystemBuilder::kindOf(const std::string& group) const {
  const YamlNode* kind = yaml_at(root_, {"system", group, "kind"});
  return kind != nullptr ? find_node_kind(kind->text) : nullptr;
}

std::string SystemBuilder::freeName(const NodeKind& kind) const {
  std::string name(kind.name);
  // NAME-2 would be an instance of NAME.
  for (int number = 2; yaml_at(root_, {"system", name}) != nullptr; ++number)
    name = fmt::format("{}{}", kind.name, number);
  return name;
}

EditedText SystemBuilder::withGroup(const std::string& name, const NodeKind& kind, const std::string& count) const {
  if (const auto valid = read_name(name); !valid) return tl::unexpected("name: " + valid.error().text);
  if (yaml_at(root_, {"system", name}) != nullptr)
    return tl::unexpected(fmt::format("name: there is a group {} already", in_quotes(name)));
  if (count.empty()) return with_yaml_value(source_.text, {"system", name}, fmt::format("{{ kind: {} }}", kind.name));
  if (const auto valid = read_parameter(language::group.find("count")->parameter, count); !valid)
    return tl::unexpected("count: " + valid.error().text);
  return with_yaml_value(source_.text, {"system", name},
                         fmt::format("{{ kind: {}, count: {} }}", kind.name, scalar_yaml(count)));
}

EditedText SystemBuilder::withoutGroup(const std::string& name) const {
  EditedText text = without_yaml_key(source_.text, {"system", name});
  for (const std::string& group : groups())
    for (const GroupLink& link : links(group))
      if (text && group != name && groupOfTarget(link.to) == name)
        text = withSetting(*text, variant_, pathOfLink(link), {});
  return text;
}

std::vector<GroupLink> SystemBuilder::links(const std::string& from) const {
  std::vector<GroupLink> found;
  const NodeKind* kind = kindOf(from);
  if (kind == nullptr) return found;
  if (const YamlNode* calls = yaml_at(root_, {"system", from, "calls"}))
    for (const YamlEntry& call : calls->entries) found.push_back({from, {}, call.key});
  for (const Parameter& parameter : *kind->parameters) {
    if (parameter.type != ParameterType::group_name) continue;
    GroupLink link{from, std::string(parameter.path), {}};
    link.to = givenValue(root_, pathOfLink(link)).value_or("none");
    if (link.to != "none") found.push_back(std::move(link));
  }
  return found;
}

// With the values that are valid by themselves.
GroupSpec SystemBuilder::specOf(const std::string& group) const {
  const NodeKind* kind = kindOf(group);
  GroupSpec spec{group, kind, ParameterValues(*kind->parameters)};
  for (const Parameter& parameter : *kind->parameters)
    if (parameter.type != ParameterType::section)
      if (const auto value = givenValue(root_, fmt::format("system.{}.{}", group, parameter.path)))
        std::ignore = spec.values.set(parameter.path, *value, DataFiles(source_.directory));
  return spec;
}

std::vector<GroupLink> SystemBuilder::possibleLinks(const std::string& from) const {
  std::vector<GroupLink> possible;
  const NodeKind* kind = kindOf(from);
  if (kind == nullptr) return possible;
  const std::vector<GroupLink> present = links(from);
  const auto consider = [&](GroupLink link) {
    if (std::ranges::count(present, link) == 0 && withLink(link)) possible.push_back(std::move(link));
  };
  const GroupSpec own = specOf(from);
  for (const std::string& to : groups()) {
    if (to == from) continue;
    if (kind->caller && kindOf(to)->server) consider({from, {}, to});
    const GroupSpec target = specOf(to);
    std::vector<std::string> names;
    for (const std::string& topic : is_broker(*target.kind) ? topics_of(target) : std::vector<std::string>())
      names.push_back(fmt::format("{}/{}", to, topic));
    if (names.empty()) names.push_back(to);
    for (const Parameter& parameter : *kind->parameters)
      for (const std::string& name : names) {
        if (parameter.type != ParameterType::group_name) continue;
        const std::vector<std::string_view> kinds =
            parameter.range.empty() ? std::vector{target.kind->name} : choice_words(parameter);
        if (std::ranges::count(kinds, target.kind->name) == 0) continue;
        // The loader makes this check only once every group is complete.
        GroupSpec linked = own;
        if (linked.values.set(parameter.path, name) && tie_error(linked, parameter, target).empty())
          consider({from, std::string(parameter.path), name});
      }
  }
  return possible;
}

EditedText SystemBuilder::withLink(const GroupLink& link) const {
  const std::vector<std::string> values =
      link.setting.empty() ? std::vector<std::string>{"{ timeout: 1s }", "{}"} : std::vector{scalar_yaml(link.to)};
  // A group that `from` names may have to make the same calls, as a facade's change capture does.
  std::vector<std::vector<GroupLink>> attempts{{link}};
  for (const GroupLink& named : links(link.from))
    if (link.setting.empty() && !named.setting.empty() && yaml_at(root_, {"system", named.to, "calls"}) != nullptr)
      attempts.push_back({link, {named.to, {}, link.to}});
  for (const std::vector<GroupLink>& attempt : attempts)
    for (const std::string& value : values) {
      EditedText text = source_.text;
      for (const GroupLink& one : attempt)
        if (text) text = withSetting(*text, variant_, pathOfLink(one), value);
      if (!text) return text;
      if (std::string edited = completed(*std::move(text)); accepts(link, edited)) return edited;
    }
  return tl::unexpected(fmt::format("{} cannot be connected to {}", in_quotes(link.from), in_quotes(link.to)));
}

EditedText SystemBuilder::withoutLink(const GroupLink& link) const {
  return withSetting(source_.text, variant_, pathOfLink(link), {});
}

// Gives equal shares of the first two choices wherever the loader misses a setting of shares.
std::string SystemBuilder::completed(std::string text) const {
  for (const std::string& error : errorsOf(text))
    for (const std::string& group : groups())
      for (const Parameter& parameter : *kindOf(group)->parameters) {
        if (parameter.type != ParameterType::shares || !mentionsGroup(error, group) ||
            error.find("lacks the key " + in_quotes(parameter.path)) == std::string::npos)
          continue;
        const auto words = choice_words(parameter);
        text = withSetting(text, variant_, fmt::format("system.{}.{}", group, parameter.path),
                           fmt::format("{{ {}: 50%, {}: 50% }}", words.at(0), words.at(1)))
                   .value_or(text);
      }
  return text;
}

// A scenario of only the link's two groups and those that they lead to. The loader checks links only if all groups are
// valid, which these may be while others are not.
std::string SystemBuilder::textOfGroups(const std::string& text, const GroupLink& link) const {
  std::set<std::string> wanted;
  for (std::vector<std::string> open{link.from, groupOfTarget(link.to)}; !open.empty();) {
    const std::string group = std::move(open.back());
    open.pop_back();
    if (!wanted.insert(group).second) continue;
    for (const GroupLink& next : links(group)) open.push_back(groupOfTarget(next.to));
  }
  YamlNode root = treeOf(text, variant_).value_or(empty_map());
  std::erase_if(root.entries, [](const YamlEntry& entry) {
    return entry.key != "network" && entry.key != "system" && entry.key != "orrery" && entry.key != "title" &&
           entry.key != "run_for";
  });
  if (YamlEntry* system = root.find("system"))
    std::erase_if(system->value.entries, [&](const YamlEntry& group) { return !wanted.contains(group.key); });
  return flow_yaml(root);
}

bool SystemBuilder::accepts(const GroupLink& link, const std::string& edited) const {
  // In an incomplete system a link may change what is missing, but must not be the cause of an error.
  const auto addsError = [&](const std::vector<std::string>& before, const std::vector<std::string>& after) {
    const bool wasIncomplete =
        std::ranges::any_of(before, [&](const std::string& error) { return mentionsGroup(error, link.from); });
    return std::ranges::any_of(after, [&](const std::string& error) {
      return std::ranges::count(before, error) == 0 &&
             (before.empty() || mentionsGroup(error, groupOfTarget(link.to)) ||
              (!link.setting.empty() && error.starts_with(link.setting + ":")) ||
              (!wasIncomplete && mentionsGroup(error, link.from)));
    });
  };
  const std::vector<std::string> errors = errorsOf(edited);
  if (errors.empty()) return true;
  return !addsError(errors_, errors) &&
         !addsError(errorsOf(textOfGroups(source_.text, link)), errorsOf(textOfGroups(edited, link)));
}

void SystemBuilder::readValues(Form& form) const {
  for (SettingField& field : form.fields) {
    field.value = givenValue(root_, form.prefix + field.path).value_or("");
    std::ranges::replace(field.value, '\n', ' ');
    field.value.erase(field.value.find_last_not_of(' ') + 1);
    if (field.parameter.type == ParameterType::section && !field.value.empty())
      field.value = field.value == "none" ? "" : kSectionOn;
  }
}

SystemBuilder::Form SystemBuilder::scenarioForm() const {
  Form form;
  for (const std::string_view key : {"title", "story", "run_for"})
    form.fields.push_back(fieldOf(language::scenario.find(key)->parameter));
  for (const language::Key& key : language::network.keys)
    if (key.shape == language::Shape::value) form.fields.push_back(fieldOf(key.parameter, "network."));
  readValues(form);
  return form;
}

SystemBuilder::Form SystemBuilder::groupForm(const std::string& group) const {
  Form form{fmt::format("system.{}.", group), {}};
  const NodeKind* kind = kindOf(group);
  if (kind == nullptr) return form;
  const std::vector<GroupLink> possible = possibleLinks(group);
  for (const Parameter& parameter : *kind->parameters) {
    SettingField& field = form.fields.emplace_back(fieldOf(parameter));
    for (const GroupLink& link : possible)
      if (link.setting == parameter.path) field.choices.push_back(link.to);
  }
  std::ranges::stable_partition(form.fields, [&](const SettingField& field) {
    return std::ranges::count(kind->main_settings, field.path.substr(0, field.path.find('.'))) > 0;
  });
  for (const language::Key& key : language::group.keys)
    if (key.name() != "kind" && key.section == nullptr)
      form.fields.insert(key.name() == "count" ? form.fields.begin() : form.fields.end(), fieldOf(key.parameter));
  readValues(form);
  return form;
}

SystemBuilder::Form SystemBuilder::callForm(const GroupLink& call) const {
  Form form{pathOfLink(call) + ".", {}};
  for (const Parameter& policy : call_policies) form.fields.push_back(fieldOf(policy));
  readValues(form);
  // The policies that the call has come first, each with the rest of its section.
  std::set<std::string> given;
  const auto sectionOf = [](const SettingField& field) { return field.path.substr(0, field.path.find('.')); };
  for (const SettingField& field : form.fields)
    if (!field.value.empty()) given.insert(sectionOf(field));
  std::ranges::stable_partition(form.fields,
                                [&](const SettingField& field) { return given.contains(sectionOf(field)); });
  return form;
}

EditedText SystemBuilder::withSettings(const Form& form, const std::vector<SettingChange>& changes) const {
  EditedText text = source_.text;
  for (const SettingChange& change : changes) {
    const auto field = std::ranges::find(form.fields, change.path, &SettingField::path);
    if (field == form.fields.end())
      return tl::unexpected(fmt::format("there is no setting {}", in_quotes(change.path)));
    const auto entered = parse_map("value: " + change.yaml);
    const YamlNode* value = entered ? yaml_at(*entered, {"value"}) : nullptr;
    if (value != nullptr && value->is_text() && !value->is_none())
      if (const auto read = read_parameter(field->parameter, value->text, DataFiles(source_.directory)); !read)
        return tl::unexpected(fmt::format("{}: {}", change.path, read.error().text));
    text = withSetting(*text, variant_, form.prefix + change.path, change.yaml);
    if (!text) return text;
  }
  return completed(*std::move(text));
}

}  // namespace orrery::gui
