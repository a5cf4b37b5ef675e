#include "scenario/checks/idle_settings.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/text/quoted.h"
#include "base/text/words.h"
#include "parts/deployment/autoscale_settings.h"
#include "parts/kit/node_kind.h"

namespace orrery {

namespace {

std::string need_text(std::string_view need) {
  if (need == "instances") return "a count above 1";
  if (need.starts_with("a caller with ") || need.starts_with("a process with ")) return std::string(need);
  if (need.starts_with("a ")) return fmt::format("a group of kind {} that controls this one", need.substr(2));
  return fmt::format("'{}'", fmt::join(parts_between(need, "|"), "' or '"));
}

// The paths whose values decide whether the group meets the need.
std::vector<std::string> paths_of_need(const GroupSpec& group, std::string_view need) {
  const auto own = [&](std::string_view path) { return fmt::format("system.{}.{}", group.name, path); };
  const std::string_view last = need.substr(need.rfind(' ') + 1);
  if (need.starts_with("a handler without ")) return {own(fmt::format("handles.*.{}", last)), own("data")};
  if (need.starts_with("a caller with ")) return {fmt::format("system.*.{}", last), "system.*.calls", "system.*.like"};
  if (need.starts_with("a ")) return {"system"};
  if (need == "instances") return {"system.*.count", own("deployment"), own("beside")};
  if (need == "replicas") return {own("replication_factor")};
  return {own(need.substr(0, need.find(':')))};
}

// `problem` is empty if the setting has an effect. `needs` is as in SettingCondition.
ConditionalSetting conditional_at(const YamlEntry& entry, const GroupSpec& group, std::string problem,
                                  std::string_view needs) {
  // A preset's own names can stand for any setting.
  const bool has_preset = group.values.has("like") && group.values.text("like") != "none";
  ConditionalSetting setting{
      entry.key_place, std::move(problem), {fmt::format("system.{}{}", group.name, has_preset ? "" : ".kind")}};
  for (const std::string_view need : parts_between(needs, " or "))
    if (!need.empty()) std::ranges::move(paths_of_need(group, need), std::back_inserter(setting.needs));
  return setting;
}

std::string problem_text(const GroupSpec& group, std::string_view path, std::string_view needs) {
  if (needs.empty()) return fmt::format("'{}' has no effect in a {}", path, group.kind->name);
  if (needs.starts_with("a handler without "))
    return fmt::format("'{0}' has no effect: every handler of '{1}' sets its own; change 'system.{1}.handles.{2}.{0}'",
                       path, group.name, path_key_text(group.handlers.front().name.text()));
  std::vector<std::string> texts;
  for (const std::string_view need : parts_between(needs, " or ")) texts.push_back(need_text(need));
  return fmt::format("'{}' has no effect without {}", path, fmt::join(texts, " or "));
}

const YamlEntry* entry_at(const YamlNode& map, std::string_view path) {
  const std::size_t dot = path.find('.');
  const YamlEntry* entry = map.find(path.substr(0, dot));
  return entry == nullptr || dot == std::string_view::npos ? entry : entry_at(entry->value, path.substr(dot + 1));
}

void check_drop_expired(LoadContext& load, const YamlNode& written, const GroupSpec& group) {
  const YamlEntry* drops = entry_at(written, "queue.drop_expired");
  if (drops == nullptr || !group.values.boolean("queue.drop_expired")) return;
  bool is_told = false, is_called = false;
  for (const GroupSpec& caller : system_of(group.values).groups())
    for (const Link& link : caller.links) {
      if (link.to != &group || link.call == nullptr) continue;
      is_called = true;
      is_told = is_told || !link.call->policies.has("propagate_deadline") ||
                link.call->policies.boolean("propagate_deadline");
    }
  load.conditional.push_back(
      {drops->key_place,
       is_told || !is_called
           ? ""
           : "'queue.drop_expired' has no effect: every call to this group has propagate_deadline: false",
       {"system.*.calls.*.propagate_deadline", "call_defaults.propagate_deadline"}});
}

// Whether the autoscaler of the group's pods compares the group's use with its request.
bool is_request_read(const GroupSpec& group, deployment::ScalingTarget::Metric metric) {
  const GroupSpec* scaled = group.beside.empty() ? &group : system_of(group.values).find(group.beside);
  if (scaled == nullptr || !deployment::is_autoscaled(scaled->values)) return false;
  const auto reads = [&](const deployment::ScalingTarget& target) {
    return target.metric == metric && target.is_relative_to_request();
  };
  return std::ranges::any_of(deployment::read_autoscale_settings(scaled->values).targets, reads) &&
         std::ranges::count(deployment::measured_groups(*scaled, metric), &group) > 0;
}

// Real pods have requests for their scheduling, so an idle one is tolerated.
void check_requests(LoadContext& load, const YamlNode& written, const GroupSpec& group) {
  using deployment::ScalingTarget;
  const YamlEntry* section = written.find("deployment");
  if (section == nullptr) return;
  for (const auto& [name, metric] :
       {std::pair("cpu", ScalingTarget::Metric::cpu), std::pair("memory", ScalingTarget::Metric::memory)}) {
    const std::string path = fmt::format("deployment.resources.requests.{}", name);
    const bool is_read = is_request_read(group, metric);
    if (const YamlEntry* entry = entry_at(written, path); entry != nullptr && group.values.has(path))
      load.conditional.push_back(
          {entry->key_place,
           is_read ? "" : fmt::format("'{}' has no effect without 'deployment.autoscale.{}'", path, name),
           {},
           true});
    else if (is_read && deployment::requested_amount(group.values, metric) == 0)
      load.conditional.push_back(
          {section->key_place,
           fmt::format("the autoscaler of '{}' cannot scale by {}, because this group lacks '{}', as in Kubernetes",
                       group.beside.empty() ? group.name : group.beside, name, path),
           {},
           true});
    // The default target counts too, so no SettingCondition can say this.
    const std::string of = fmt::format("deployment.autoscale.{}_of", name);
    if (const YamlEntry* entry = entry_at(written, of); entry != nullptr && !entry->value.is_none()) {
      const std::vector<ScalingTarget> targets = deployment::read_autoscale_settings(group.values).targets;
      const bool has_target = std::ranges::count(targets, metric, &ScalingTarget::metric) > 0;
      load.conditional.push_back(conditional_at(
          *entry, group, has_target ? "" : fmt::format("'{}' has no effect without a target for {}", of, name),
          "deployment"));
    }
  }
}

void check_unlimited_queue(LoadContext& load, const YamlNode& written, const GroupSpec& group) {
  const YamlEntry* queue = written.find("queue");
  if (queue == nullptr || !queue->value.is_map() || !group.values.has("workers")) return;
  const bool is_idle = is_unlimited(group.values.integer("workers"));
  load.conditional.push_back(
      conditional_at(*queue, group, is_idle ? "'queue' has no effect with 'workers: unlimited'" : "", "workers"));
}

void check_pool_sizes(LoadContext& load, const YamlNode& written, const GroupSpec& group) {
  for (const Link& link : group.links) {
    const YamlEntry* entry = entry_at(written, fmt::format("calls.{}.pool_size", link.to->name));
    if (entry == nullptr || entry->value.is_none() || entry->value.text == "0") continue;
    ConditionalSetting& setting =
        load.conditional.emplace_back(conditional_at(*entry, group, "", "connection_pool or tls"));
    // Without a pool it still separates the connections.
    setting.is_tolerated = !meets_needs(group, "connection_pool or tls");
    if (!setting.is_tolerated)
      setting.problem = "'pool_size' has no effect with 'connection_pool' or 'tls', which open connections on demand";
    else if (!link.to->values.has("max_connections"))
      setting.problem = fmt::format(
          "the value of 'pool_size' has no effect without 'max_connections' at {}; 0 also gives each concurrent "
          "request its own connection",
          link.to->name);
  }
}

}  // namespace

void find_idle_autoscaler(LoadContext& load, const YamlNode& root, const GroupSpec& group, Duration run_for) {
  const YamlEntry* written = entry_at(root, fmt::format("system.{}.deployment.autoscale", group.name));
  if (written == nullptr || !deployment::is_autoscaled(group.values)) return;
  const Duration first = deployment::read_autoscale_settings(group.values).first_decision();
  std::string& warning = load.conditional.emplace_back(ConditionalSetting{written->key_place, "", {}, true}).problem;
  if (first >= run_for)
    warning = fmt::format(
        "the run ends before the autoscaler's first decision at {}; lengthen 'run_for' or shorten "
        "'period'",
        to_text(first));
}

void find_idle_settings(LoadContext& load, const YamlNode& written, const GroupSpec& group) {
  check_drop_expired(load, written, group);
  check_requests(load, written, group);
  check_pool_sizes(load, written, group);
  check_unlimited_queue(load, written, group);
  const std::size_t first = load.conditional.size();
  for (const SettingCondition& condition : group.kind->conditions) {
    const bool is_met = meets_needs(group, condition.needs);
    for (const std::string_view path : words(condition.settings)) {
      const YamlEntry* entry = entry_at(written, path);
      if (entry == nullptr || entry->value.is_none()) continue;
      if (const YamlEntry* like = written.find("like"); like != nullptr && like->value.place == entry->key_place)
        continue;
      // A setting with several conditions has one entry, with the first that it misses.
      auto known = std::find_if(
          load.conditional.begin() + static_cast<std::ptrdiff_t>(first), load.conditional.end(),
          [&](const ConditionalSetting& one) { return one.place == entry->key_place && one.name == path; });
      ConditionalSetting& setting =
          known != load.conditional.end()
              ? *known
              : load.conditional.emplace_back(ConditionalSetting{.place = entry->key_place, .name = path});
      if (is_met || !setting.problem.empty()) continue;
      setting = conditional_at(*entry, group, problem_text(group, path, condition.needs), condition.needs);
      setting.name = path;
      // Real pods have limits, whether or not the scenario models their use.
      setting.is_tolerated = path.starts_with("deployment.resources.limits.");
    }
  }
}

}  // namespace orrery
