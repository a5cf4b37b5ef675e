#include "scenario/read_scenario.h"

#include <algorithm>
#include <map>
#include <tuple>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "patterns/registry.h"
#include "scenario/checks/check_inputs.h"
#include "scenario/checks/idle_settings.h"
#include "scenario/checks/invariant_names.h"
#include "scenario/checks/totals.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/expectations/read_accepted.h"
#include "scenario/expectations/read_expectations.h"
#include "scenario/expectations/read_sentence.h"
#include "scenario/faults/fault_plan.h"
#include "scenario/faults/read_faults.h"
#include "scenario/faults/read_nemesis.h"
#include "scenario/language/references.h"
#include "scenario/read_choices.h"
#include "scenario/system/network.h"
#include "scenario/system/system.h"

namespace orrery {
namespace {

void check_placement(LoadContext& load, const Fields& fields, const std::vector<ReadGroup>& groups,
                     const ReadNetwork& network) {
  for (const ReadGroup& read : groups) {
    if (read.group.kind->placement_misfit == nullptr) continue;
    std::map<std::string_view, std::string_view> zone_of_host;
    for (const HostSpec& host : network.platform.hosts) zone_of_host.emplace(host.name, host.zone);
    std::vector<std::string_view> zones;
    for (const Scenario::Placement& placement : network.placements)
      if (placement.group == read.group.name) zones.push_back(zone_of_host[placement.host]);
    const std::string text = read.group.kind->placement_misfit(read.group.values, zones);
    if (text.empty()) continue;
    const YamlNode& map = fields.node("system")->find(read.group.name)->value;
    load.reporter.error(culprit_place(map, text.substr(0, text.find(':')), read.place),
                        fmt::format("group '{}': {}", read.group.name, text));
  }
}

void read_head(LoadContext& load, const Fields& fields, Scenario& out) {
  out.title = fields.value<std::string>("title").value_or("");
  if (const YamlNode* title = fields.node("title"); title != nullptr && title->is_text() && title->text.empty())
    load.reporter.error(title->place, "title: expected one line of text, found nothing");
  out.story = fields.value<std::string>("story").value_or("");
  while (!out.story.empty() && out.story.back() == '\n') out.story.pop_back();
  out.run_for = fields.value<Duration>("run_for").value_or(Duration());
  out.warm_up = fields.value<Duration>("warm_up").value_or(Duration());
  if (out.run_for > Duration() && out.warm_up >= out.run_for)
    load.reporter.error(fields.node("warm_up")->place,
                        fmt::format("warm_up ({}) must be shorter than run_for ({})", duration_text(out.warm_up),
                                    duration_text(out.run_for)));
  out.seed = static_cast<std::uint64_t>(fields.value<std::int64_t>("seed").value_or(1));
  for (const auto& [pattern, place] : fields.words("patterns")) {
    if (const auto name = read_name(pattern); !name)
      load.reporter.error(place, fmt::format("patterns: {}", name.error().text));
    out.patterns.push_back(pattern);
  }
  for (const auto& [term, place] : fields.words("terms")) out.terms.push_back(term);
}

std::vector<std::string> handled_labels(const YamlNode& root) {
  const YamlNode* system = child(root, "system");
  if (system == nullptr) return {};
  std::vector<std::string> labels;
  for (const YamlEntry& group : system->entries)
    if (const YamlNode* handles = child(group.value, "handles"))
      for (const YamlEntry& handler : handles->entries)
        if (!read_name(handler.key)) labels.push_back(handler.key);
  return labels;
}

}  // namespace

Scenario read_scenario(LoadContext& load, const YamlNode& root, const std::string& variant) {
  Scenario out;
  out.variant = variant;
  const Fields fields(load, root, language::scenario, "this scenario", root.place);
  if (!fields.is_map()) return out;
  read_head(load, fields, out);
  if (!check_system_totals(load, root)) return out;
  // A run of unknown length is no reason to call anything late.
  const Duration run_for = out.run_for > Duration() ? out.run_for : Duration::max();

  load.handled_labels = handled_labels(root);
  const std::optional<ReadSystem> read = read_system(load, fields);
  const ReadSystem system = read.value_or(ReadSystem());
  References references(load, system.known);
  if (!read) references.set_groups_unknown();
  collect_nemesis(fields, references);
  collect_faults(load, fields, references);

  // Parameters that are wrong make no checkers, nor does a kind that is not known.
  const bool has_checkers = !load.reporter.has_errors() && !system.groups.empty();
  std::vector<std::string> checkers;
  if (has_checkers) checkers = invariant_names(system_of(system.groups.front().group.values));

  ReadNetwork network =
      read_network(load, fields.node("network"), fields.place_of("network"), system.groups, references);
  if (!load.reporter.has_errors()) check_placement(load, fields, system.groups, network);
  out.platform = std::move(network.platform);
  if (const YamlNode* given = fields.node("network")) {
    const YamlEntry* file = given->find("platform");
    const Place place = file != nullptr ? file->value.place : fields.place_of("network");
    if (place.source == 0) std::tie(out.network_line, out.network_column) = std::pair(place.line, place.column);
  }
  out.stream = network.stream;
  out.flow_messages = network.flow_messages;
  out.conditions = std::move(network.conditions);
  out.placements = std::move(network.placements);
  for (const ReadGroup& group : system.groups) out.groups.push_back(group.group);

  const std::size_t errors_before_faults = load.reporter.error_count();
  out.nemesis = read_nemesis(load, fields, references);
  out.faults = read_faults(load, fields, references, system.groups, out.nemesis, run_for);
  const bool has_times = load.reporter.error_count() == errors_before_faults;
  if (!load.reporter.has_errors()) check_fault_totals(load, fields, references, out);
  const std::vector<Fault> named = named_faults(out.faults, out.nemesis);
  out.inputs = check_inputs(load, run_for);
  for (const Group& group : out.groups) find_idle_autoscaler(load, root, spec_of(group.values), run_for);

  ExpectedOf expected_of{
      references, has_checkers ? &checkers : nullptr,         has_times ? &named : nullptr, {}, variant,
      run_for,    load.reporter.has_errors() ? nullptr : &out};
  expected_of.warm_up = out.warm_up;
  for (const ReadVariant& one : load.variants != nullptr ? *load.variants : read_variants(load, fields)) {
    expected_of.variants.push_back(one.variant.id);
    out.variants.push_back(one.variant);
  }
  out.knobs = read_knobs(load, fields, root);
  out.expectations = read_expectations(load, fields, expected_of);
  out.accepted = read_accepted(load, fields, expected_of);
  out.is_stage = fields.value<bool>("stage").value_or(false);
  out.result = read_result(load, fields, expected_of);
  out.show = read_show(load, fields, out.groups);
  out.show.claim = read_shown_claim(load, fields, expected_of);
  return out;
}

}  // namespace orrery
