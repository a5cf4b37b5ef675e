#include "study/fuzz/draft.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "base/core/check.h"
#include "base/core/value_text.h"
#include "parts/metrics/data_report.h"
#include "patterns/registry.h"
#include "patterns/risks.h"
#include "scenario/checks/group_checks.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_writer.h"
#include "scenario/expectations/condition_words.h"
#include "scenario/expectations/multiple.h"
#include "scenario/faults/fault_plan.h"
#include "scenario/faults/read_faults.h"
#include "scenario/idle_removal.h"
#include "scenario/language/language.h"
#include "scenario/language/settings.h"
#include "scenario/migration/migration.h"
#include "scenario/read_choices.h"

namespace orrery::fuzz {

namespace {

void change(YamlNode& root, std::string_view path, const YamlNode& value) {
  const bool is_set = set_path(root, path, value).has_value();
  ORRERY_CHECK(is_set, "a setting that was validated with its scenario");
}

std::vector<YamlNode> take_list(YamlNode& root, std::string_view key) {
  YamlEntry* entry = root.find(key);
  std::vector<YamlNode> items = entry == nullptr ? std::vector<YamlNode>() : std::move(entry->value.items);
  erase(root, key);
  return items;
}

void put_list(YamlNode& root, std::string_view key, const std::vector<YamlNode>& items) {
  if (!items.empty()) put(root, key, list_node(items));
}

void pin_expectation(YamlNode& item, const FaultTimes& times) {
  const auto absolute = [&](const InstantExpression& instant) {
    return time_text(times.resolve(instant).since_start());
  };
  if (const auto after = read_instant(text_at(item, "after"))) put(item, "after", text_node(absolute(*after)));
  if (const auto during = read_window(text_at(item, "during"))) {
    put(item, "during", text_node(fmt::format("{}..{}", absolute(during->begin), absolute(during->end))));
  } else if (const auto fault = read_instant(text_at(item, "during")); fault && !fault->fault.empty()) {
    put(item, "during", text_node(fmt::format("{}..{}", absolute(*fault), absolute({fault->fault, true, {}}))));
  }
}

std::vector<HarmName> take_accepted(Draft& draft) {
  std::vector<HarmName> names;
  for (const YamlNode* item : items_at(draft.root, "accept"))
    if (const auto name = read_harm_name(item->text)) names.push_back(*name);
  erase(draft.root, "accept");
  return names;
}

void put_accepted(Draft& draft, const std::vector<HarmName>& names) {
  std::vector<YamlNode> items;
  items.reserve(names.size());
  for (const HarmName& name : names) items.push_back(text_node(name.text()));
  put_list(draft.root, "accept", items);
}

void accept_harm(Draft& draft, const HarmName& harm) {
  std::vector<HarmName> names = take_accepted(draft);
  if (!is_accepted(names, harm)) {
    std::erase_if(names, [&](const HarmName& one) { return harm.covers(one); });
    names.push_back(harm);
  }
  put_accepted(draft, names);
}

ScenarioText untrimmed_text(const Draft& draft) {
  YamlNode whole = draft.root;
  if (duration_at(whole, "warm_up") >= duration_at(whole, "run_for")) erase(whole, "warm_up");
  put_list(whole, "faults", draft.faults);
  put_list(whole, "expect", draft.expectations);
  ScenarioText out = draft.origin;
  out.text = document_yaml(whole);
  return out;
}

}  // namespace

// A setting can have been for another variant, or for a part that shrinking has removed.
ScenarioText Draft::text() const {
  ScenarioText out = untrimmed_text(*this);
  out.text = without_idle_settings(out).text;
  return out;
}

tl::expected<Scenario, std::string> Draft::load(const Prepare& prepare) const {
  // Trimming costs a further load, and few drafts need it.
  auto scenario = load_scenario_text(untrimmed_text(*this));
  if (!scenario) scenario = load_scenario_text(text());
  if (!scenario) return tl::unexpected(scenario.error().str());
  if (prepare) prepare(*scenario);
  return *std::move(scenario);
}

Draft draft_of(const ScenarioText& text, const LoadOptions& options) {
  Reporter reporter;
  reporter.add_source(text.shown_name, text.text);
  Draft draft{parse_yaml(text.text, reporter).value_or(empty_map()), {}, {}, text};
  migration::migrate(draft.root);
  draft.origin.text.clear();
  YamlNode& root = draft.root;
  LoadContext load{reporter, text.directory};
  const std::vector<ReadVariant> variants = read_variants(load, Fields(load, root, language::scenario, "", root.place));
  for (const ReadVariant& variant : variants)
    if (variant.variant.id == options.variant)
      for (const ReadVariant::Change& one : variant.changes) change(root, one.path, one.value);
  for (const auto& [path, value] : options.overrides) change(root, path, value_node(value));
  for (const std::string_view key : {"terms", "story", "result", "variants", "knobs", "show", "seed"}) erase(root, key);

  std::size_t position = 0;
  for (YamlNode& item : take_list(root, "faults")) {
    const std::string id = fault_id(item, position++);
    if (item.is_none()) continue;
    erase(item, "id");
    item.entries.insert(item.entries.begin(), {"id", {}, text_node(id)});
    draft.faults.push_back(std::move(item));
  }
  for (const YamlNode& written : take_list(root, "expect")) {
    YamlNode item = expectation_map(written);
    const std::string variant = text_at(item, "variant");
    if (!item.is_map() || !compared_with(item).empty() || (!variant.empty() && variant != options.variant)) continue;
    erase(item, "variant");
    draft.expectations.push_back(std::move(item));
  }
  return draft;
}

void pin_times(Draft& draft, const Scenario& scenario, std::uint64_t seed) {
  const auto plan = plan_faults(scenario, seed);
  if (!plan) return;
  for (std::size_t i = 0; i < plan->faults.size(); ++i) {
    const Fault& fault = plan->faults[i];
    if (i >= scenario.faults.size()) {
      draft.faults.push_back(fault_node(fault));
    } else if (fault.schedule.kind != FaultSchedule::Kind::every) {
      YamlNode& item = draft.faults[i];
      const FaultTimes::Times& times = plan->times.of(i);
      put_duration(item, "at", times.strike.since_start(), "during");
      if (item.find("during") != nullptr && times.end) put_duration(item, "for", *times.end - times.strike);
      erase(item, "during");
    }
  }
  erase(draft.root, "nemesis");
  for (YamlNode& item : draft.expectations) pin_expectation(item, plan->times);
}

void accept_outages(Draft& draft) {
  for (const SevereHarm harm : {SevereHarm::failed_requests, SevereHarm::failed_job_runs, SevereHarm::leader_outages})
    accept_harm(draft, {harm});
}

void accept_as_in(Draft& draft, const RunResult& result) {
  for (const RunHarm& harm : result.harms)
    if (harm.status == RunHarm::Status::accepted) accept_harm(draft, harm.name);
  for (const InvariantFinding& invariant : result.invariants)
    if (invariant.breach_is_expected && !invariant.restates_harm && invariant.name != kNoDamage)
      accept_harm(draft, {SevereHarm::violations, invariant.name});
}

void forget_accepted_at(Draft& draft, const std::string& group) {
  std::vector<HarmName> names = take_accepted(draft);
  std::erase_if(names, [&](const HarmName& one) { return one.subject == group; });
  put_accepted(draft, names);
}

bool can_accept_damage(const YamlNode& expectation) {
  const Metric* metric = find_metric(text_at(expectation, "metric"));
  if (metric == nullptr) return false;
  return metric->harm < Harm::failed_requests || &family_of(*metric) == &data_metrics ||
         std::ranges::count(loss_metrics(), metric->name) + std::ranges::count(difference_metrics(), metric->name) > 0;
}

YamlNode fault_node(const Fault& fault) {
  YamlNode item = empty_map();
  put(item, "id", text_node(fault.id));
  put_duration(item, "at", fault.schedule.when.begin.offset);
  put(item, fault.verb->name.text(), text_node(std::visit([](const auto& whom) { return whom.text(); }, fault.target)));
  for (const Parameter& option : fault.options.declared())
    if (fault.options.has(option.path) && fault.options.text(option.path) != option.default_text)
      put(item, option.path, value_node(fault.options.text(option.path)));
  YamlNode set = empty_map();
  for (const ConfigurationChange& one : fault.set) put(set, one.path, value_node(one.text));
  if (!set.entries.empty()) put(item, "set", std::move(set));
  if (fault.schedule.lasts) put_duration(item, "for", *fault.schedule.lasts);
  if (fault.optional) put(item, "optional", text_node("true"));
  return item;
}

const FaultVerb* verb_of(const YamlNode& fault) {
  for (const YamlEntry& entry : fault.entries)
    if (const FaultVerb* verb = find_fault_verb(entry.key)) return verb;
  return nullptr;
}

bool is_drawn(const YamlNode& fault) {
  const std::string id = text_at(fault, "id");
  return is_nemesis_id(id) || id.starts_with(fmt::format("{}-", kFuzzId));
}

bool is_operation(const FaultVerb& verb) { return is_admin_command(verb) || verb.name == kStartVerb; }

std::optional<Duration> duration_at(const YamlNode& map, std::string_view key) {
  const auto duration = read_duration(text_at(map, key));
  return duration ? std::optional(*duration) : std::nullopt;
}

std::string time_text(Duration time) {
  const bool in_seconds = time >= Duration::seconds(1) || time == Duration();
  const std::int64_t unit = in_seconds ? 1'000'000'000 : 1'000'000;
  std::string text = fmt::format("{}.{:0{}}", time.nanoseconds() / unit, time.nanoseconds() % unit, in_seconds ? 9 : 6);
  text.erase(text.find_last_not_of('0') + 1);
  if (text.back() == '.') text.pop_back();
  return text + (in_seconds ? "s" : "ms");
}

void put_duration(YamlNode& map, std::string_view key, Duration value, std::string_view before) {
  put(map, key, text_node(time_text(value)), before);
}

Duration rounded_down(Duration time, Duration step) { return time - time % step; }
Duration rounded_up(Duration time, Duration step) { return rounded_down(time + step - Duration::nanoseconds(1), step); }

}  // namespace orrery::fuzz
