#include "study/builder/system_builder.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "base/input/data_files.h"
#include "base/text/quoted.h"
#include "base/text/replace.h"
#include "parts/kit/steps.h"
#include "patterns/registry.h"
#include "scenario/checks/check_links.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_patch.h"
#include "scenario/document/yaml_writer.h"
#include "scenario/editing/handlers.h"
#include "scenario/editing/knob_values.h"
#include "scenario/editing/overrides.h"
#include "scenario/expectations/condition_words.h"
#include "scenario/language/call_defaults.h"
#include "scenario/migration/migration.h"
#include "study/builder/read_links.h"
#include "study/builder/references.h"

namespace orrery::builder {

namespace {

// A single worker would wait out each timeout in turn, which gives a breaker too few failures to count.
// By default, a consumer waits 3 s for its group, and skips what is published meanwhile.
constexpr std::pair<std::string_view, std::string_view> kStartingSettings[] = {
    {"service", "workers: 16"},
    {"database", "count: 3, failover: { after: 500ms }"},
    {"broker", "initial_delay: 0ms"},
    {"consumer", "start_from: earliest"}};

// Diagnostics quote the names of groups and keys, whatever their wording.
bool mentions(const std::string& error, std::string_view name) {
  return error.find(in_quotes(name)) != std::string::npos;
}

// A consumer cannot run without a source. It need not name one that the loader can derive.
bool lacksSource(const SystemBuilder& system, const std::string& group) {
  const NodeKind* kind = system.kindOf(group);
  if (kind == nullptr || std::ranges::count(*kind->parameters, LinkType::reads, &Parameter::link) == 0) return false;
  const auto isSource = [&](const GroupLink& link) {
    return !link.setting.empty() && kind->parameters->find(link.setting)->link == LinkType::reads;
  };
  return std::ranges::none_of(linksOf(system.root(), group), isSource) &&
         std::ranges::any_of(system.errors(), [&](const std::string& error) { return mentions(error, group); });
}

// An expectation in words stays in words, unless only a map can express the result.
void setExpectationKey(YamlNode& expectation, const std::string& key, const YamlNode* value) {
  YamlNode map = expectation_map(expectation);
  value != nullptr ? put(map, key, *value) : erase(map, key);
  expectation = expectation.is_text() ? expectation_in_words(map) : map;
}

// In keys and in values, such as the paths of knobs.
void replacePath(YamlNode& node, const std::string& from, const std::string& to) {
  const auto replace = [&](std::string& text) {
    text = replaced_if(text, from, to, [](std::string_view, std::string_view after) { return can_end_name(after); });
  };
  replace(node.text);
  for (YamlNode& item : node.items) replacePath(item, from, to);
  for (YamlEntry& entry : node.entries) {
    replace(entry.key);
    replacePath(entry.value, from, to);
  }
}

// Also in each variant that sets all calls of the group. False if the group has a call to the new target already.
bool renameCall(YamlNode& file, const GroupLink& call, const std::string& target) {
  const YamlPath keys{"system", call.from, "calls", call.to};
  const auto renameIn = [&](YamlNode& node, const YamlPath& at) {
    if (at.size() >= keys.size() || !std::equal(at.begin(), at.end(), keys.begin())) return true;
    const YamlPath rest(keys.begin() + std::ssize(at), keys.end());
    return yaml_at(node, rest) == nullptr || rename_key(node, rest, target);
  };
  bool isRenamed = renameIn(file, {});
  if (YamlNode* variants = yaml_at(file, {"variants"}))
    for (YamlNode& variant : variants->items)
      if (YamlNode* set = yaml_at(variant, {"set"}))
        for (YamlEntry& change : set->entries) isRenamed &= renameIn(change.value, keys_from_path(change.key));
  replacePath(file, call.path(), GroupLink{call.from, {}, target}.path());
  return isRenamed;
}

}  // namespace

SystemBuilder::SystemBuilder(ScenarioText source, std::string variant)
    : source_(std::move(source)),
      variant_(std::move(variant)),
      current_(migration::editable_text(source_.text)),
      file_(parse_map(current_).value_or(empty_map())),
      root_(tree_as_run(file_, variant_)),
      diagnostics_(diagnosticsOf(source_.text)),
      errors_(errorsOf(source_.text)) {
  ORRERY_CHECK(errors_.size() == diagnostics_.size(), "one text for each diagnostic");
}

EditedText SystemBuilder::written(const YamlNode& file) const { return with_tree(current_, file); }

EditedText SystemBuilder::withSettings(YamlNode file, const Overrides& settings) const {
  for (const auto& [path, yaml] : settings)
    if (const auto set = editing::setSetting(file, variant_, path, yaml); !set) return tl::unexpected(set.error());
  return written(file);
}

SystemBuilder SystemBuilder::with(std::string text) const {
  ScenarioText edited = source_;
  edited.text = std::move(text);
  return {std::move(edited), variant_};
}

const Diagnostics& SystemBuilder::diagnosticsOf(const std::string& text) const {
  if (lastChecked_ && lastChecked_->first == text) return lastChecked_->second;
  ScenarioText edited = source_;
  edited.text = text;
  ParsedScenario parsed(edited);
  // Each value of a knob costs a validation, and a menu of links needs many. The editor still checks them.
  parsed.drop_knobs();
  const auto scenario = parsed.load();
  return lastChecked_.emplace(text, scenario ? Diagnostics() : scenario.error()).second;
}

std::vector<std::string> SystemBuilder::errorsOf(const std::string& text) const {
  std::vector<std::string> errors;
  std::ranges::transform(diagnosticsOf(text), std::back_inserter(errors), &Diagnostic::text);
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

const NodeKind* SystemBuilder::kindOf(const std::string& group) const { return editing::kindOfGroup(root_, group); }

std::string SystemBuilder::freeName(const std::string& name) const {
  std::string free = name;
  // NAME-2 would be an instance of NAME.
  for (int number = 2; yaml_at(root_, {"system", free}) != nullptr; ++number) free = fmt::format("{}{}", name, number);
  return free;
}

std::string SystemBuilder::nameError(const std::string& name) const {
  if (const auto valid = read_name(name); !valid) return valid.error().text;
  return freeName(name) == name ? "" : fmt::format("there is a group {} already", in_quotes(name));
}

EditedText SystemBuilder::withEntries(const std::vector<YamlEntry>& groups) const {
  YamlNode file = file_;
  for (const YamlEntry& group : groups) {
    if (const std::string error = nameError(group.key); !error.empty()) return tl::unexpected(error);
    node_made_at(file, YamlPath{"system", group.key}) = group.value;
  }
  return written(file);
}

EditedText SystemBuilder::withGroup(const std::string& name, const NodeKind& kind) const {
  std::string settings = fmt::format("kind: {}", kind.name);
  for (const auto& [owner, more] : kStartingSettings)
    if (owner == kind.name) settings += fmt::format(", {}", more);
  return withEntries({{name, {}, value_node("{ " + settings + " }")}});
}

EditedText SystemBuilder::withSystemOf(const std::string& scenario) const {
  const SystemBuilder other = with(scenario);
  YamlNode added = other.file();
  for (const std::string& group : other.groups())
    if (freeName(group) != group) renameGroup(added, group, freeName(group));
  return withEntries(node_made_at(added, YamlPath{"system"}).entries);
}

EditedText SystemBuilder::without(const ScenarioPart& part) const {
  using enum ScenarioPart::Type;
  YamlNode file = file_;
  std::vector<GroupLink> links;
  if (part.type == link) links = {part.link};
  if (part.type == fault) eraseFault(file, part.name);
  if (part.type == expectation) erase_item(file, {"expect", part.name});
  for (const std::string& other : part.type == group ? groups() : std::vector<std::string>()) {
    for (const GroupLink& one : linksOf(root_, other))
      if (one.target() == part.name) links.push_back(one);
    if (text_at(*yaml_at(root_, {"system", other}), "beside") == part.name) erase_at(file, {"system", other, "beside"});
  }
  for (const GroupLink& one : links) {
    const editing::HandlerEdit erasing = editing::erasingSteps(one.to, editing::namesStepByPosition(file, one.from));
    if (one.setting.empty() && part.type == group) editing::editHandlers(file, one.from, erasing);
    if (one.setting.empty() && part.type == link)
      editing::editHandlersOfCall(file, variant_, one.from, one.to, erasing);
  }
  if (part.type == group) eraseUsesOfGroup(file, part.name);
  for (const GroupLink& one : links) {
    Overrides settings = readsRestored(*this, one);
    settings.emplace(settings.begin(), one.path(), "");
    for (const auto& [path, yaml] : settings)
      if (const auto set = editing::setSetting(file, variant_, path, yaml); !set) return tl::unexpected(set.error());
  }
  if (part.type == group) erase_at(file, {"system", part.name});
  if (!links.empty()) editing::drop_lost_paths(file, file_);
  return written(file);
}

GroupSpec SystemBuilder::specOf(const std::string& group) const { return specIn(root_, group, source_.directory); }

bool SystemBuilder::canConnect(const std::string& group) const {
  const NodeKind* kind = kindOf(group);
  return kind != nullptr &&
         (kind->caller || kind->source ||
          std::ranges::find(*kind->parameters, ParameterType::group_name, &Parameter::type) != kind->parameters->end());
}

// The links that the declarations of both kinds allow.
std::vector<GroupLink> SystemBuilder::candidates(const std::string& from, const std::string& to) const {
  std::vector<GroupLink> found;
  const NodeKind* kind = kindOf(from);
  if (kind == nullptr || kindOf(to) == nullptr || from == to) return found;
  if (kind->caller && kindOf(to)->server) found.push_back({from, {}, to});
  const GroupSpec own = specOf(from), target = specOf(to);
  std::vector<std::string> names;
  for (const std::string& topic : is_broker(*target.kind) ? topics_of(target) : std::vector<std::string>())
    names.push_back(fmt::format("{}/{}", to, topic));
  if (names.size() <= 1) names = {to};
  // A missing link hides the errors that an optional one would cause.
  const bool lacksLink = std::ranges::any_of(*kind->parameters, [&](const Parameter& setting) {
    return setting.type == ParameterType::group_name && setting.default_text.empty() && !own.values.has(setting.path) &&
           setting.path.find('.') == std::string_view::npos;
  });
  for (const Parameter& parameter : *kind->parameters)
    for (const std::string& name : names) {
      if (parameter.type != ParameterType::group_name || (lacksLink && !parameter.default_text.empty())) continue;
      const std::vector<std::string_view> kinds =
          parameter.range.empty() ? std::vector{target.kind->name} : choice_words(parameter);
      if (std::ranges::count(kinds, target.kind->name) == 0) continue;
      // The loader makes this check only once every group is complete.
      GroupSpec linked = own;
      if (linked.values.set(parameter.path, name) && tie_error(linked, parameter, target).empty())
        found.push_back({from, std::string(parameter.path), name});
    }
  return found;
}

std::vector<GroupLink> SystemBuilder::possibleLinks(const std::string& from, const std::string& to) const {
  std::vector<GroupLink> possible = candidates(from, to);
  for (const GroupLink& back : candidates(to, from))
    if (!back.setting.empty() && kindOf(to)->parameters->find(back.setting)->link == LinkType::reads)
      possible.push_back(back);
  std::erase_if(possible, [&](const GroupLink& link) {
    return std::ranges::count(linksOf(root_, link.from), link) > 0 || !withLink(link);
  });
  return possible;
}

std::string SystemBuilder::whyNoLink(const std::string& from, const std::string& to) const {
  for (const GroupLink& link : candidates(from, to))
    if (const EditedText edited = withLink(link); !edited) {
      std::string why = edited.error();
      if (!linksOf(root_, from).empty() && kindOf(linksOf(root_, from).front().target()) == kindOf(to))
        why += ". For several instances, click the group's card and raise its count";
      return why;
    }
  return possibleLinks(to, from).empty() ? "neither can use the other" : "drag the other way";
}

// Timeouts shrink along a chain of calls, so that the caller next to a failure notices it first.
std::string SystemBuilder::startingPolicies(const std::string& caller, const std::string& target) const {
  if (yaml_at(root_, {std::string(kCallDefaults), "timeout"}) != nullptr)
    return hasLeader(root_, target) ? "{ balance: leader }" : "{}";
  const NodeKind *from = kindOf(caller), *to = kindOf(target);
  const int timeout = from != nullptr && !from->server ? 500 : to != nullptr && to->caller ? 400 : 250;
  return fmt::format("{{ timeout: {}ms{} }}", timeout, hasLeader(root_, target) ? ", balance: leader" : "");
}

std::vector<SystemBuilder::Attempt> SystemBuilder::attemptsFor(const GroupLink& link) const {
  if (!link.setting.empty()) return {{{{link.path(), scalar_yaml(link.to)}}, {}}};
  // A group that `from` names may have to make the same calls, as a facade's change capture does.
  std::vector<std::vector<GroupLink>> choices{{link}};
  for (const GroupLink& named : linksOf(root_, link.from))
    if (!named.setting.empty() && yaml_at(root_, {"system", named.to, "calls"}) != nullptr)
      choices.push_back({link, {named.to, {}, link.to}});
  const auto handlersOf = [&](const std::string& group) { return yaml_at(root_, {"system", group, "handles"}); };
  const bool hasNamedOperations = std::ranges::any_of(groups(), handlersOf);
  const std::vector<std::string> accepted =
      hasNamedOperations ? acceptedOperations(*this, link.to) : std::vector<std::string>();
  const Overrides routed = readsRouted(*this, link);
  std::vector<Attempt> attempts;
  for (const std::vector<GroupLink>& links : choices)
    for (const std::string& policies :
         std::vector<std::string>{startingPolicies(link.from, link.to), "{ timeout: 1s }", "{}"}) {
      Attempt& attempt = attempts.emplace_back(Attempt{{}, accepted});
      for (const GroupLink& one : links) attempt.settings.emplace_back(one.path(), policies);
      std::ranges::copy(routed, std::back_inserter(attempt.settings));
    }
  if (accepted.empty()) return attempts;
  // Only the loader knows which operations reach the short form, or the handler `other`.
  Attempt further{attempts.front().settings, {}};
  if (const YamlNode* handlers = handlersOf(link.from); handlers == nullptr) {
    const bool isOfGroup = kindOf(link.from)->has_operations;
    further.settings.emplace_back((isOfGroup ? "system." + link.from : link.path()) + ".operation",
                                  scalar_yaml(accepted.front()));
    if (!isOfGroup || linksOf(root_, link.from).empty()) attempts.push_back(std::move(further));
  } else if (handlers->find(steps::kOther.text()) != nullptr) {
    attempts.insert(attempts.begin(), std::move(further));
  }
  return attempts;
}

EditedText SystemBuilder::withLink(const GroupLink& link) const {
  if (link.setting.empty() && lacksSource(*this, link.from))
    return tl::unexpected(fmt::format("{} needs a source of events first", link.from));
  std::string reason;
  for (const Attempt& attempt : attemptsFor(link)) {
    YamlNode file = file_;
    if (link.setting.empty())
      editing::editHandlersOfCall(file, variant_, link.from, link.to, editing::addingStep(link.to, attempt.accepted));
    const EditedText text = withSettings(std::move(file), attempt.settings).map([&](std::string edited) {
      return completed(std::move(edited));
    });
    const std::string error = text ? objection(link, *text) : text.error();
    if (error.empty()) return text;
    if (reason.empty()) reason = error;
  }
  return tl::unexpected(reason);
}

EditedText SystemBuilder::withCallRedirected(const GroupLink& call, const std::string& group) const {
  YamlNode file = file_;
  if (!renameCall(file, call, group)) return tl::unexpected(fmt::format("{} calls {} already", call.from, group));
  editing::editHandlers(file, call.from,
                        editing::redirectingSteps(call.to, group, acceptedOperations(*this, group),
                                                  editing::givenValue(root_, call.path() + ".operation").value_or("")));
  Overrides settings;
  if (hasLeader(root_, group) != (editing::givenValue(root_, call.path() + ".balance") == "leader") &&
      has_all_policies(*kindOf(call.from)))
    settings.emplace_back(GroupLink{call.from, {}, group}.path() + ".balance", hasLeader(root_, group) ? "leader" : "");
  return withSettings(std::move(file), settings).map([&](std::string edited) { return completed(std::move(edited)); });
}

// Gives equal shares of the first two choices wherever the loader misses a setting of shares.
std::string SystemBuilder::completed(std::string text) const {
  for (const std::string& error : errorsOf(text))
    for (const std::string& group : groups())
      for (const Parameter& parameter : *kindOf(group)->parameters) {
        if (parameter.type != ParameterType::shares || !mentions(error, group) || !mentions(error, parameter.path))
          continue;
        const auto words = choice_words(parameter);
        text = editing::withSetting(text, variant_, fmt::format("system.{}.{}", group, parameter.path),
                                    fmt::format("{{ {}: 50%, {}: 50% }}", words.at(0), words.at(1)))
                   .value_or(text);
      }
  return text;
}

// A scenario of only the link's two groups and those that they lead to. The loader checks links only if all groups are
// valid, which these may be while others are not.
std::string SystemBuilder::textOfGroups(const std::string& text, const GroupLink& link) const {
  std::set<std::string> wanted;
  for (std::vector<std::string> open{link.from, link.target()}; !open.empty();) {
    const std::string group = std::move(open.back());
    open.pop_back();
    if (!wanted.insert(group).second) continue;
    for (const GroupLink& next : linksOf(root_, group)) open.push_back(next.target());
  }
  YamlNode root = editing::treeOf(text, variant_).value_or(empty_map());
  std::erase_if(root.entries, [](const YamlEntry& entry) {
    return entry.key != "network" && entry.key != "system" && entry.key != "orrery" && entry.key != "title" &&
           entry.key != "run_for" && entry.key != kCallDefaults;
  });
  if (YamlEntry* system = root.find("system"))
    std::erase_if(system->value.entries, [&](const YamlEntry& group) { return !wanted.contains(group.key); });
  return flow_yaml(root);
}

// In an incomplete system a link may change what is missing, but must not be the cause of an error.
std::string SystemBuilder::objection(const GroupLink& link, const std::string& edited) const {
  const auto addedError = [&](const std::vector<std::string>& before, const std::vector<std::string>& after) {
    const bool wasIncomplete =
        std::ranges::any_of(before, [&](const std::string& error) { return mentions(error, link.from); });
    const auto added = std::ranges::find_if(after, [&](const std::string& error) {
      return std::ranges::count(before, error) == 0 &&
             (before.empty() || mentions(error, link.target()) ||
              (!link.setting.empty() && error.starts_with(link.setting + ":")) ||
              (!wasIncomplete && mentions(error, link.from)));
    });
    return added == after.end() ? std::string() : *added;
  };
  const std::vector<std::string> errors = errorsOf(edited);
  if (errors.empty()) return {};
  const std::string error = addedError(errors_, errors);
  return error.empty() ? addedError(errorsOf(textOfGroups(source_.text, link)), errorsOf(textOfGroups(edited, link)))
                       : error;
}

EditedText SystemBuilder::withSetting(const ScenarioPart& part, const editing::SettingChange& change) const {
  const PartForm form = formOf(root_, part);
  const auto field = std::ranges::find(form.fields, change.path, &editing::SettingField::path);
  if (field == form.fields.end()) return tl::unexpected(fmt::format("there is no setting {}", in_quotes(change.path)));
  const auto entered = parse_map("value: " + change.yaml);
  const YamlNode* value = entered ? yaml_at(*entered, {"value"}) : nullptr;
  if (value != nullptr && value->is_text() && !value->is_none())
    if (const auto read = read_parameter(field->parameter, value->text, DataFiles(source_.directory)); !read)
      return tl::unexpected(read.error().text);
  if (part.type == ScenarioPart::Type::expectation) {
    if (value == nullptr)
      return tl::unexpected(fmt::format("{}: '{}' is not one YAML value", change.path, change.yaml));
    YamlNode file = file_;
    setExpectationKey(node_made_at(file, YamlPath{"expect", part.name}), change.path,
                      change.yaml.empty() ? nullptr : value);
    return written(file);
  }
  if (part.type == ScenarioPart::Type::group && change.path == kNameField) {
    const std::string error = nameError(change.yaml);
    if (!error.empty()) return tl::unexpected(error);
    YamlNode file = file_;
    renameGroup(file, part.name, change.yaml);
    renameInFreeText(file, part.name, change.yaml,
                     [&](const YamlNode& tried) { return errorsOf(written(tried).value_or("")).size(); });
    return written(file);
  }
  std::string yaml = change.yaml == editing::kSectionOn ? startingSection(root_, part, change.path) : change.yaml;
  const std::optional<YamlNode> inherited = inherited_policy(root_, form.pathOf(change.path));
  if (yaml.empty() && inherited && inherited->is_map()) yaml = "none";
  return editing::withSetting(source_.text, variant_, form.pathOf(change.path), yaml).map([&](std::string text) {
    return completed(std::move(text));
  });
}

}  // namespace orrery::builder
