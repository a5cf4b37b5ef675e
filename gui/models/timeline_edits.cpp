#include "models/timeline_edits.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "parts/kit/captions.h"
#include "patterns/registry.h"
#include "run/summary_queries.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/editing/knob_values.h"
#include "scenario/expectations/condition_words.h"
#include "scenario/expectations/read_sentence.h"
#include "scenario/language/settings.h"
#include "study/experiment/planning/measures.h"
#include "view/actions/branch_scenario.h"
#include "view/charts/ticks.h"

namespace orrery::gui {

namespace {

std::string windowText(view::TimeSpan window) {
  return fmt::format("{}..{}", duration_text(window.from.since_start()), duration_text(window.to().since_start()));
}

std::string valueText(MetricUnit unit, double value) {
  switch (unit) {
    case MetricUnit::duration: return duration_text(Duration::nanoseconds(std::llround(value)));
    case MetricUnit::percent: return fmt::format("{:g}%", value * 100);
    case MetricUnit::memory:
    case MetricUnit::bytes: return fmt::format("{:.0f}B", value);
    case MetricUnit::rate: return fmt::format("{:.12g}/s", value);
    default: return fmt::format("{:.12g}", value);
  }
}

bool isLowerBound(const scene::Claim& claim) { return caption_of(*claim.metric).better == Better::higher; }

bool isWholeRun(const scene::Claim& claim, view::TimeSpan window) {
  return claim.figure.warm_up == Duration() && window.from == Instant::start() && window.to() >= claim.end;
}

}  // namespace

EditedText withFaultMoved(const builder::SystemBuilder& system, const std::string& id, view::TimeSpan before,
                          view::TimeSpan after) {
  const YamlNode* fault = node_at_keys(system.root(), {"faults", id});
  if (fault == nullptr) return tl::unexpected(std::string("this fault is drawn at random by the nemesis"));
  const std::string prefix = fmt::format("faults.{}.", id);
  if (child(*fault, "during") != nullptr)
    return editing::withSetting(system.text(), system.variant(), prefix + "during", windowText(after));
  if (after.from != before.from && child(*fault, "every") != nullptr)
    return tl::unexpected(std::string("a repeated fault cannot be moved: change its interval on its card"));
  Overrides changes;
  if (after.from != before.from) changes.emplace_back(prefix + "at", duration_text(after.from.since_start()));
  if (after.length != before.length) changes.emplace_back(prefix + "for", duration_text(after.length));
  return editing::withSettings(system.text(), system.variant(), changes);
}

ClaimBound boundOfLine(const scene::Claim& claim, const scene::PlotScale& scale, view::TimeSpan window, double y) {
  const Duration run = claim.end.since_start();
  Instant from = builder::roundedTime(window.from, run),
          to = std::min(claim.end, builder::roundedTime(window.to(), run));
  if (from.since_start() <= run / 25) from = Instant::start();
  if (claim.end - to <= run / 25 || claim.metric->is_final) to = claim.end;
  if (!claim.trailing || claim.metric->is_final) from = claim.begin;
  double grain = charts::round_step((scale.high - scale.low) / 25);
  if (claim.metric->unit == MetricUnit::count) grain = std::max(grain, 1.0);
  double value = std::round(scale.value_at(y) / grain) * grain;
  // Few would expect that no request ever fails.
  if (claim.metric->unit == MetricUnit::percent && value > 0.99) value = 0.99;
  return {view::TimeSpan{from, to - from}, value};
}

std::string boundText(const scene::Claim& claim, const ClaimBound& bound) {
  std::string text;
  if (bound.value)
    text = fmt::format("{} {}{}", isLowerBound(claim) ? "at least" : "at most",
                       in_prose(valueText(claim.metric->unit, *bound.value)), bound.window ? " " : "");
  if (!bound.window) return text;
  if (isWholeRun(claim, *bound.window)) return text + "over the whole run";
  return fmt::format("{}from {} to {}", text, exact_text(bound.window->from.since_start()),
                     exact_text(bound.window->to().since_start()));
}

EditedText withExpectation(const builder::SystemBuilder& system, const scene::Claim& claim, const ClaimBound& bound,
                           const std::optional<std::string>& position) {
  const std::string value = valueText(claim.metric->unit, bound.value.value_or(0));
  const std::string window = bound.window && !isWholeRun(claim, *bound.window) ? windowText(*bound.window) : "";
  if (const YamlNode* item = position ? yaml_at(system.root(), {"expect", *position}) : nullptr) {
    // The key of the bound that the timeline draws.
    const YamlNode map = expectation_map(*item);
    const char* key = child(map, "at_least") != nullptr  ? "at_least"
                      : child(map, "at_most") != nullptr ? "at_most"
                                                         : "is";
    const builder::ScenarioPart part{builder::ScenarioPart::Type::expectation, position.value_or("")};
    return system.withSetting(
        part, bound.value ? editing::SettingChange{key, value} : editing::SettingChange{"during", window});
  }
  YamlNode item = empty_map();
  put(item, "metric", text_node(claim.figure.subject));
  if (!claim.figure.statistic.empty()) put(item, "stat", text_node(claim.figure.statistic));
  if (claim.figure.of) put(item, "of", text_node(claim.figure.of->text()));
  if (!window.empty()) put(item, "during", text_node(window));
  put(item, isLowerBound(claim) ? "at_least" : "at_most", text_node(value));
  return with_item(system.text(), "expect", item);
}

bool isAbout(const scene::Claim& claim, const Scenario& scenario, const Expectation& expectation) {
  const auto measured = [&](const Expectation& figure) {
    std::vector<NodeId> nodes = view::queryOf(scenario, figure).nodes;
    std::erase_if(nodes, [&](NodeId node) {
      const auto group = std::ranges::find(scenario.groups, scenario.placements[index(node)].group, &Group::name);
      return !family_of(*claim.metric).concerns(*group->kind);
    });
    return std::pair(nodes, view::queryOf(scenario, figure).operation);
  };
  return expectation.subject == claim.figure.subject && expectation.statistic == claim.figure.statistic &&
         measured(expectation) == measured(claim.figure);
}

std::optional<std::string> positionOf(const YamlNode& root, const Expectation& expectation) {
  const std::vector<const YamlNode*> items = items_at(root, "expect");
  const auto found = std::ranges::find(items, expectation.text, [](const YamlNode* item) { return flow_text(*item); });
  return found == items.end() ? std::nullopt : std::optional(std::to_string(found - items.begin()));
}

std::vector<Expectation> chartFiguresOf(const Scenario& scenario) {
  std::vector<Expectation> figures;
  const auto add = [&](Expectation figure) {
    figure.during.reset();
    const std::string text = experiment::figure_request(figure);
    if (has_time_series(*find_metric(figure.subject)) &&
        std::ranges::count(figures, text, experiment::figure_request) == 0)
      figures.push_back(figure);
  };
  add(scene::claimed_figure(scenario));
  for (const Expectation& expectation : scenario.expectations)
    if (expectation.kind == ExpectationKind::metric) add(expectation);
  for (const SummaryQuery& summary : summary_queries(scenario)) {
    Expectation figure;
    figure.subject = summary.query.metric->name;
    figure.statistic = summary.query.statistic;
    if (!summary.of.empty()) figure.of.emplace().group = summary.of;
    add(figure);
  }
  return figures;
}

std::vector<std::string> figuresOf(const Scenario& scenario, const std::string& first) {
  std::vector<std::string> requests;
  std::ranges::transform(chartFiguresOf(scenario), std::back_inserter(requests), experiment::figure_request);
  if (first.empty()) return requests;
  std::erase(requests, first);
  requests.insert(requests.begin(), first);
  return requests;
}

}  // namespace orrery::gui
