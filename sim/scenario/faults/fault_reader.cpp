#include "scenario/faults/fault_reader.h"

#include <algorithm>
#include <tuple>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "parts/coordination/config_settings.h"
#include "parts/deployment/deployment_settings.h"
#include "patterns/registry.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/faults/fault_reach.h"
#include "scenario/faults/read_configuration.h"
#include "scenario/faults/read_version.h"

namespace orrery {
namespace {

std::vector<std::string_view> verb_names() {
  std::vector<std::string_view> names;
  for (const FaultVerb& verb : fault_verbs()) names.push_back(verb.name.text());
  return names;
}

bool is_fault_id(std::string_view text) {
  const auto is_letter = [](char c) { return c >= 'a' && c <= 'z'; };
  return !text.empty() && is_letter(text.front()) && std::all_of(text.begin(), text.end(), [&](char c) {
    return is_letter(c) || (c >= '0' && c <= '9') || c == '-';
  });
}

std::vector<const YamlEntry*> verbs_of(const YamlNode& item) {
  std::vector<const YamlEntry*> verbs;
  for (const YamlEntry& entry : item.entries)
    if (find_fault_verb(entry.key) != nullptr) verbs.push_back(&entry);
  return verbs;
}

bool can_be_hit(const NodeKind& kind, const FaultVerb& verb) {
  if (verb.needs_load) return kind.has_operations;
  if (verb.needs_configuration && verb.order == Name()) return has_all_policies(kind);
  if (verb.needs_calls) return kind.server.has_value();
  return verb.order == Name() ||
         std::find(kind.orders.begin(), kind.orders.end(), verb.order.text()) != kind.orders.end();
}

std::string_view why_not(const FaultVerb& verb) {
  if (verb.needs_load) return "generate no load";
  if (verb.needs_configuration && verb.order == Name()) return "cannot be reconfigured at run time";
  return verb.needs_calls ? "serve no calls" : "do not support this admin command";
}

// In a whole zone, a fault hits the groups that support it. If none does, all stay, to be reported.
Selector without_unfit_groups(const Selector& selector, const FaultVerb& verb, const References& references) {
  const auto fits = [&](const Selector* term) {
    const KnownGroup* group = references.group_of(*term);
    return group == nullptr || group->kind == nullptr || can_be_hit(*group->kind, verb);
  };
  std::vector<Selector> kept;
  for (const Selector* term : selector.terms()) {
    const auto fits_there = [&](const Selector* other) { return other->zone == term->zone && fits(other); };
    if (term->zone_word.empty() || fits(term) || std::ranges::none_of(selector.terms(), fits_there))
      kept.emplace_back(*term).more.clear();
  }
  return join_selectors(kept);
}

bool picks_one(const Selector& selector) {
  using Pick = Selector::Pick;
  return selector.pick == Pick::any || selector.pick == Pick::most || selector.pick == Pick::least ||
         (selector.pick == Pick::number && selector.number == 1);
}

}  // namespace

FaultReader::FaultReader(LoadContext& load, const YamlNode& item, std::string id, const References& references,
                         const std::vector<ReadGroup>& groups, const YamlNode* system)
    : load_(load), references_(references), groups_(groups), system_(system), item_(item), verbs_(verbs_of(item)) {
  fault_.id = std::move(id);
  std::vector<std::string_view> also_known = verb_names();
  if (!verbs_.empty()) {
    // Whoever has said what happens looks for one of its options, not for another verb.
    fault_.verb = find_fault_verb(verbs_.front()->key);
    also_known = top_keys(*fault_.verb->options);
    for (const YamlEntry* verb : verbs_) also_known.emplace_back(verb->key);
  }
  const std::size_t errors_before = load.reporter.error_count();
  fields_.emplace(load, item, language::fault, fmt::format("fault '{}'", fault_.id), item.place, std::move(also_known));
  has_unknown_keys_ = load.reporter.error_count() != errors_before;
}

std::optional<Fault> FaultReader::read() {
  if (!fields_->is_map()) return std::nullopt;
  const std::size_t errors_before = load_.reporter.error_count();
  read_schedule();
  has_schedule_ = load_.reporter.error_count() == errors_before;
  check_id();
  if (check_verb()) {
    read_target();
    fault_.options = ParameterValues(*fault_.verb->options);
    read_parameters(load_, item_, fields_->what(), verbs_.front()->key_place, fault_.options);
    read_to();
    read_endpoint();
    read_call();
    read_route();
    read_rollout();
    read_set();
    check_life_cycle();
    read_zone_isolation();
  }
  fault_.is_enabled = fields_->value<bool>("enabled").value_or(true);
  fault_.optional = fields_->value<bool>("optional").value_or(false);
  if (has_unknown_keys_ || load_.reporter.error_count() != errors_before) return std::nullopt;
  check_effect();
  return std::move(fault_);
}

std::optional<Fault> FaultReader::schedule_alone() const {
  if (!has_schedule_) return std::nullopt;
  Fault alone;
  alone.id = fault_.id;
  alone.schedule = fault_.schedule;
  return alone;
}

bool FaultReader::check_verb() {
  if (verbs_.size() == 1) return true;
  if (verbs_.size() > 1) {
    load_.reporter.error(verbs_[1]->key_place, fmt::format("{} has two fault types, '{}' and '{}': write two faults",
                                                           fields_->what(), verbs_[0]->key, verbs_[1]->key));
    return false;
  }
  // The key that is unknown is most probably the verb, misspelt.
  if (!has_unknown_keys_)
    load_.reporter.error(item_.place,
                         fmt::format("{} needs a fault type, one of {}", fields_->what(), one_of(verb_names(), 20)));
  return false;
}

void FaultReader::check_id() {
  const YamlNode* node = fields_->node("id");
  if (node == nullptr) return;
  const auto text = read_scalar(load_, *node, "a name such as leader-dies", "id");
  if (!text) return;
  if (!is_fault_id(*text)) {
    load_.reporter.error(node->place,
                         "id: " + unexpected("a name such as leader-dies or rolling-1", *text,
                                             "lower-case letters, digits and hyphens, starting with a letter")
                                      .text);
  } else if (is_nemesis_id(*text) && references_.faults().contains(std::string(kNemesisId))) {
    // Without a nemesis the ids are free: a shrunk scenario keeps them, because they name the faults' random streams.
    load_.reporter.error(
        node->place,
        fmt::format("id: '{}' is reserved for faults that the nemesis generates: choose another name", *text));
  }
}

void FaultReader::read_target() {
  const YamlNode& node = verbs_.front()->value;
  if (node.place.source == 0) std::tie(fault_.line, fault_.column) = std::pair(node.place.line, node.place.column);
  if (fault_.verb->target == FaultTarget::link) {
    if (auto link = references_.link(node, SelectorUse::fault)) {
      check_link(*link, node.place);
      fault_.target = std::move(*link);
    }
  } else if (auto selector = references_.selector(node, SelectorUse::fault)) {
    *selector = without_unfit_groups(*selector, *fault_.verb, references_);
    if (fault_.verb->name == Name("bridge")) check_bridge(*selector, node.place);
    for (const Selector* term : selector->terms()) check_ability(*term, node.place);
    fault_.target = std::move(*selector);
  }
}

void FaultReader::read_zone_isolation() {
  const auto* zone = std::get_if<Selector>(&fault_.target);
  if (fault_.verb->name != kIsolateVerb || zone == nullptr || !zone->has_whole_zone()) return;
  const Place place = verbs_.front()->value.place;
  if (!read_link_selector(zone->text()))
    return load_.reporter.error(place,
                                fmt::format("isolate: expected one zone alone, found {}", in_quotes(zone->text())),
                                "write a fault for each zone, or a partition");
  auto link = references_.link(text_node(zone->text(), place), SelectorUse::fault);
  if (!link) return;
  link->both_ways = fault_.options.word("direction") == "both";
  if (fault_.options.word("direction") == "in") std::swap(link->from, link->to);
  fault_.verb = find_fault_verb("partition");
  fault_.options = ParameterValues(*fault_.verb->options);
  fault_.target = std::move(*link);
}

void FaultReader::check_ability(const Selector& term, Place place) {
  const FaultVerb& verb = *fault_.verb;
  const KnownGroup* group = references_.group_of(term);
  if (group == nullptr || group->kind == nullptr || can_be_hit(*group->kind, verb)) return;
  std::vector<std::string_view> able, others;
  for (const KnownGroup& known : references_.groups())
    if (known.kind != nullptr && can_be_hit(*known.kind, verb)) able.push_back(known.name);
  for (const FaultVerb& other : fault_verbs())
    if (other.target == FaultTarget::nodes && !other.needs_supervisor && can_be_hit(*group->kind, other))
      others.push_back(other.name.text());
  load_.reporter.error(
      place,
      fmt::format("nodes of kind '{}' {}: '{}' cannot target '{}'; {}", group->kind->name, why_not(verb),
                  verb.name.text(), group->name,
                  able.empty() ? "this scenario has no valid target" : "valid targets: " + one_of(able)),
      fmt::format("fault types for '{}' are {}", group->name, one_of(others, others.size())));
}

std::optional<Selector> FaultReader::read_one_node(const YamlEntry& entry, std::string_view examples) {
  auto selector = references_.selector(entry.value, SelectorUse::fault);
  if (!selector || (selector->more.empty() && (!selector->instance.empty() || picks_one(*selector)))) return selector;
  load_.reporter.error(entry.value.place, fmt::format("{}: expected one node such as {}, found {}", entry.key, examples,
                                                      in_quotes(selector->text())));
  return std::nullopt;
}

void FaultReader::read_to() {
  const YamlEntry* to = fault_.options.declared().find("to") == nullptr ? nullptr : item_.find("to");
  if (to == nullptr || !to->value.is_text() || to->value.text == "none") return;
  auto selector = read_one_node(*to, "server-2 or 'any follower of server'");
  if (!selector) return;
  const auto* target = std::get_if<Selector>(&fault_.target);
  for (const Selector* term : target->terms())
    if (const KnownGroup* group = references_.group_of(*term);
        group != nullptr && group != references_.group_of(*selector))
      load_.reporter.error(to->value.place,
                           fmt::format("to: expected a node of '{}', the group of {}, found {}", group->name,
                                       in_quotes(term->text()), in_quotes(selector->text())));
  fault_.to = std::move(*selector);
}

void FaultReader::read_endpoint() {
  if (fault_.options.declared().find("endpoint") == nullptr) return;
  const YamlEntry* endpoint = item_.find("endpoint");
  const auto* target = std::get_if<Selector>(&fault_.target);
  if (endpoint == nullptr || target == nullptr || !endpoint->value.is_text()) return;
  auto selector = read_one_node(*endpoint, "backend-2 or 'any backend'");
  if (!selector) return;
  const KnownGroup* called = references_.group_of(*selector);
  for (const ReadGroup* group : groups_hit(*target)) {
    const auto calls = group->group.values.calls();
    if (called == nullptr ||
        std::any_of(calls.begin(), calls.end(), [&](const Call& call) { return call.target == called->name; }))
      continue;
    load_.reporter.error(endpoint->value.place,
                         fmt::format("endpoint: '{}' does not call '{}'", group->group.name, called->name));
  }
  fault_.to = std::move(*selector);
}

void FaultReader::read_call() {
  const YamlEntry* call = fault_.options.declared().find("call") == nullptr ? nullptr : item_.find("call");
  const auto* target = std::get_if<Selector>(&fault_.target);
  if (call == nullptr || target == nullptr || !call->value.is_text() || !fault_.options.has("call")) return;
  const std::string& called = fault_.options.word("call");
  for (const ReadGroup* group : groups_hit(*target)) {
    const auto calls = group->group.values.calls();
    std::vector<std::string_view> known;
    for (const Call& one : calls)
      if (one.policies.has("breaker")) known.push_back(one.target);
    if (std::find(known.begin(), known.end(), called) != known.end()) continue;
    const bool is_called =
        std::any_of(calls.begin(), calls.end(), [&](const Call& one) { return one.target == called; });
    const std::string head =
        is_called ? fmt::format("calls from '{}' to '{}' have no circuit breaker", group->group.name, called)
                  : fmt::format("'{}' does not call '{}'", group->group.name, called);
    load_.reporter.error(call->value.place, fmt::format("call: {}{}", head, suggestion(called, known)));
  }
  Selector first;
  first.group = called;
  fault_.to = std::move(first);
}

void FaultReader::read_route() {
  const YamlEntry* route = fault_.options.declared().find("route") == nullptr ? nullptr : item_.find("route");
  if (route == nullptr || !route->value.is_text() || !fault_.options.has("route")) return;
  const std::string& service = fault_.options.word("route");
  std::vector<std::string_view> known;
  for (const ReadGroup& group : groups_)
    if (group.group.kind == nullptr || group.group.kind->server) known.push_back(group.group.name);
  if (std::find(known.begin(), known.end(), service) == known.end())
    load_.reporter.error(route->value.place,
                         fmt::format("route: there is no service '{}'{}", service, suggestion(service, known)));
  Selector first;
  first.group = service;
  fault_.to = std::move(first);
}

std::vector<const ReadGroup*> FaultReader::groups_hit(const Selector& selector) const {
  std::vector<const ReadGroup*> hit;
  for (const Selector* term : selector.terms()) {
    const KnownGroup* known = references_.group_of(*term);
    if (known == nullptr || known->kind == nullptr) continue;
    for (const ReadGroup& group : groups_)
      if (known->name == group.group.name) hit.push_back(&group);
  }
  return hit;
}

const Group* FaultReader::whole_group_hit() const {
  const auto* target = std::get_if<Selector>(&fault_.target);
  if (target == nullptr) return nullptr;
  const std::vector<const ReadGroup*> hit = groups_hit(*target);
  const bool is_whole = target->text() == target->group || target->text() == "each " + target->group;
  return is_whole && hit.size() == 1 ? &hit.front()->group : nullptr;
}

void FaultReader::read_rollout() {
  const Group* group = whole_group_hit();
  const bool is_supervised = group != nullptr && deployment::is_supervised(group->values);
  if (fault_.verb->name == kRollingRestartVerb && is_supervised) {
    for (const Parameter& option : *fault_.verb->options)
      if (const YamlEntry* given = item_.find(option.path))
        load_.reporter.error(given->key_place,
                             fmt::format("the deployment of '{}' decides how its instances are replaced: remove '{}'",
                                         group->name, option.path));
    fault_.verb = find_general_verb(kRollingUpdateVerb.id());
    fault_.options = ParameterValues(*fault_.verb->options);
  }
  if (fault_.verb->name == kRolloutUndoVerb) refuse_lasting();
  if (!fault_.verb->needs_supervisor || is_supervised) return;
  const Selector& target = std::get<Selector>(fault_.target);
  if (groups_hit(target).empty()) return;
  load_.reporter.error(verbs_.front()->value.place,
                       fmt::format("{}: expected one whole group that has a 'deployment', found {}",
                                   fault_.verb->name.text(), in_quotes(target.text())),
                       group != nullptr && group->kind->parameters->find("deployment") != nullptr
                           ? fmt::format("add `deployment: {{}}` to '{}'", group->name)
                           : "'rolling-restart' restarts any nodes at fixed times");
}

void FaultReader::read_set() {
  const YamlNode* set = fields_->node("set");
  if (fault_.verb->name == kRollingUpdateVerb) {
    if (set != nullptr && !load_.reporter.has_errors()) read_version(load_, *set, *system_, *whole_group_hit(), fault_);
    return;
  }
  if (!fault_.verb->needs_configuration) {
    if (set != nullptr)
      load_.reporter.error(fields_->place_of("set"),
                           fmt::format("'{}' does not change settings: remove 'set'", fault_.verb->name.text()));
    return;
  }
  if (set == nullptr) {
    load_.reporter.error(
        verbs_.front()->key_place,
        fmt::format("{} lacks the key 'set': the call policies to change and their new values", fields_->what()));
    return;
  }
  if (const auto* target = std::get_if<Selector>(&fault_.target))
    for (const ReadGroup* group : groups_hit(*target))
      if (can_be_hit(*group->group.kind, *fault_.verb)) read_set_for(*set, group->group);
}

// A command that publishes settings is checked against the groups that watch its key.
void FaultReader::read_set_for(const YamlNode& set, const Group& target) {
  if (fault_.verb->order == Name()) {
    fault_.set = read_configuration(load_, set, target);
    return;
  }
  if (!fault_.options.has("key")) return;
  const std::string& key = fault_.options.word("key");
  std::vector<std::string> keys;
  for (const ReadGroup& read : groups_) {
    const Group& group = read.group;
    if (!group.values.has("config.from") || config::source_of(group.values) != target.name) continue;
    keys.push_back(config::key_of(group.values, group.name));
    if (keys.back() == key) fault_.set = read_configuration(load_, set, group);
  }
  if (std::ranges::count(keys, key) > 0) return;
  const std::vector<std::string_view> known(keys.begin(), keys.end());
  load_.reporter.error(
      fields_->place_of("key"),
      fmt::format("key: no group watches '{}' in '{}'{}", key, target.name,
                  keys.empty() ? ": give one `config: { from: " + target.name + " }`" : suggestion(key, known)));
}

void FaultReader::check_life_cycle() {
  const YamlEntry* grace = item_.find("grace");
  if (grace != nullptr && fault_.options.declared().find("how") != nullptr)
    load_.conditional.push_back(
        {grace->key_place,
         fault_.options.word("how") == "stop" ? "" : "'grace' has no effect without 'how: stop'",
         {"faults.*.how"}});
  if (fault_.verb->name != kStartVerb) return;
  if (fields_->has("every"))
    load_.reporter.error(fields_->place_of("every"), "a node starts only once: write 'at' instead of 'every'");
  const auto* target = std::get_if<Selector>(&fault_.target);
  if (target != nullptr && !groups_hit(*target).empty() && !references_.certain_instances(*target))
    load_.reporter.error(
        verbs_.front()->value.place,
        fmt::format("start: the nodes must be known before the run: name a group or instances, found {}",
                    in_quotes(target->text())));
}

// A fault that can affect none of its targets is judged like a setting without an effect.
void FaultReader::check_effect() {
  std::vector<const ReadGroup*> groups;
  if (const auto* link = std::get_if<LinkSelector>(&fault_.target)) {
    groups = groups_hit(link->from);
    if (link->both_ways)
      for (const ReadGroup* group : groups_hit(link->to)) groups.push_back(group);
  } else {
    groups = groups_hit(std::get<Selector>(fault_.target));
  }
  const auto is_affected = [&](const ReadGroup* group) { return why_unaffected(fault_, group->group).empty(); };
  ConditionalSetting effect{verbs_.front()->value.place};
  if (!groups.empty() && std::ranges::none_of(groups, is_affected)) {
    const Group& group = groups.front()->group;
    effect.problem = fmt::format("'{}' has no effect: '{}' ({}) {}", fault_.verb->name.text(), group.name,
                                 group.kind->name, why_unaffected(fault_, group));
    for (const ReadGroup* one : groups) effect.needs.push_back("system." + one->group.name);
    effect.is_tolerated = fault_.optional || !fault_.is_enabled;
  }
  load_.conditional.push_back(std::move(effect));
}

void FaultReader::check_link(const LinkSelector& link, Place place) {
  const auto from = references_.certain_instances(link.from);
  const auto to = references_.certain_instances(link.to);
  if (!from || from != to) return;
  if (from->size() == 1) {
    load_.reporter.error(place, fmt::format("{} connects a node to itself", in_quotes(link.text())));
  } else if (fault_.verb->name == Name("partition")) {
    load_.reporter.error(
        place,
        fmt::format("both sides of {} are the same nodes: to disconnect {} from all other nodes, write 'isolate: {}'",
                    in_quotes(link.text()), link.from.has_whole_zone() ? "them" : "each of them", link.from.text()));
  }
}

void FaultReader::check_bridge(const Selector& selector, Place place) {
  const KnownGroup* group = references_.group_of(selector);
  for (const Selector* term : selector.terms())
    if (references_.group_of(*term) != group)
      load_.reporter.error(
          place, fmt::format("the nodes of a bridge must belong to one group, found {}", in_quotes(selector.text())));
  if (group == nullptr || !group->count) return;
  const auto bridge = references_.certain_instances(selector);
  const std::size_t least = bridge ? bridge->size() : 1;
  if (static_cast<std::size_t>(*group->count) >= least + 2) return;
  load_.reporter.error(
      place,
      fmt::format("a bridge connects two halves of its group: '{}' has {} instances, and {} leaves fewer than two",
                  group->name, *group->count, in_quotes(selector.text())));
}

void FaultReader::read_schedule() {
  fault_.schedule.lasts = fields_->value<Duration>("for");
  if (fault_.verb != nullptr && !fault_.verb->lasting) refuse_lasting();
  if (!fields_->exactly_one_of({"at", "every", "during"})) return;
  if (fields_->has("at")) read_at(*fields_->node("at"));
  if (fields_->has("every")) {
    fault_.schedule.kind = FaultSchedule::Kind::every;
    fault_.schedule.every = fields_->value<Duration>("every").value_or(Duration());
  }
  if (fields_->has("during")) read_during(*fields_->node("during"));
}

void FaultReader::read_at(const YamlNode& node) {
  if (node.is_text() && node.text.find("..") != std::string::npos) {
    fault_.schedule.kind = FaultSchedule::Kind::at_window;
    if (const auto window = references_.window(node)) fault_.schedule.when = *window;
  } else {
    fault_.schedule.kind = FaultSchedule::Kind::at;
    if (const auto instant = references_.instant(node)) fault_.schedule.when.begin = *instant;
  }
}

void FaultReader::read_during(const YamlNode& node) {
  fault_.schedule.kind = FaultSchedule::Kind::during;
  if (const auto window = references_.window(node)) fault_.schedule.when = *window;
  if (fields_->has("for"))
    load_.reporter.error(fields_->place_of("for"), "'during' already sets the duration of the fault: remove 'for'");
}

void FaultReader::refuse_lasting() {
  for (const std::string_view key : {"for", "during"})
    if (fields_->has(key))
      load_.reporter.error(fields_->place_of(key),
                           fmt::format("'{}' {}: remove '{}'", fault_.verb->name.text(),
                                       fault_.verb->lasting ? "ends by itself" : "is instantaneous", key));
}

}  // namespace orrery
