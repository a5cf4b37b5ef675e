#include "models/variations.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <QRegularExpression>

#include "base/core/value_text.h"
#include "engine/faults/fault_example.h"
#include "models/qt_text.h"
#include "models/timeline_edits.h"
#include "patterns/registry.h"
#include "run/expectation_text.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_writer.h"
#include "scenario/editing/stepped_value.h"
#include "scenario/language/settings.h"
#include "study/experiment/planning/measures.h"
#include "study/experiment/planning/values.h"
#include "view/claim/sampler.h"

namespace orrery::gui {

namespace {

// A value with one number, or a range of two: "poisson rate=" 100 "/s".
struct NumericText {
  explicit NumericText(const std::string& text) {
    static const QRegularExpression kForm(
        QStringLiteral(R"(^(\D*[ =]|)([\d.]*\d)([a-zA-Z%/]*)(?:\.\.([\d.]+)(\w+))?( .*)?$)"));
    match = kForm.match(qt(text));
  }

  double number() const { return match.captured(2).toDouble(); }
  bool isSingle() const { return match.capturedLength(4) + match.capturedLength(6) == 0; }
  std::string quantity(double value) const { return fmt::format("{:.9g}{}", value, match.captured(3).toStdString()); }
  // The upper end of a range keeps its proportion.
  std::string with(double value) const {
    const std::string upper =
        match.capturedLength(4) == 0
            ? ""
            : fmt::format("..{:.9g}{}", match.captured(4).toDouble() * (number() > 0 ? value / number() : 1),
                          match.captured(5).toStdString());
    return match.captured(1).toStdString() + quantity(value) + upper + match.captured(6).toStdString();
  }

  QRegularExpressionMatch match;
};

void suggestNumbers(Variation& variation, const Parameter& parameter, const NumericText& present) {
  const bool isWhole = parameter.type == ParameterType::integer;
  const auto isAllowed = [&](double value) { return read_parameter(parameter, present.with(value)).has_value(); };
  const double base = present.number() > 0 ? present.number() : 2;
  std::vector<std::string> values;
  for (const double value : {present.number() > 0 ? base / 2 : 0, base, base * 2, base * 4})
    if (const double level = isWhole ? std::floor(value) : value; isAllowed(level))
      values.push_back(present.with(level));
  variation.values += fmt::format("{}", fmt::join(values, ", "));
  if (!present.isSingle()) return;
  const double step = isWhole ? std::max(1.0, std::floor(base / 4)) : base / 4;
  int steps = 128;
  while (steps > 2 && !isAllowed(step * steps)) steps /= 2;
  variation.range =
      fmt::format("{} to {} by {}", present.with(step), present.quantity(step * steps), present.quantity(step));
}

Variation variationOf(const YamlNode& root, const builder::ScenarioPart& part, const builder::PartForm& form,
                      const editing::SettingField& field) {
  const Parameter& parameter = field.parameter;
  Variation variation{fmt::format("{}: {}", form.title, field.path), form.pathOf(field.path)};
  std::string present = field.value.empty() ? std::string(parameter.default_text) : field.value;
  if (parameter.type == ParameterType::section) {
    const auto setting = find_setting(root, variation.path);
    const YamlNode* given = setting && !field.value.empty() ? node_at_keys(root, setting->keys) : nullptr;
    variation.values =
        "none, " + (given != nullptr ? flow_yaml(*given) : builder::startingSection(root, part, field.path));
    return variation;
  }
  if (present == "none" && field.choices.empty()) {
    variation.values = "none, ";
    present = example_value(parameter.type);
  }
  if (editing::isPercentiles(present))
    variation.values = fmt::format("{}, {}, {}, {}", editing::scaledNumbers(present, 0.5), present,
                                   editing::scaledNumbers(present, 2), editing::scaledNumbers(present, 4));
  else if (const NumericText numeric(present); numeric.match.hasMatch())
    suggestNumbers(variation, parameter, numeric);
  else
    variation.values += field.choices.empty() ? present : fmt::format("{}", fmt::join(field.choices, ", "));
  return variation;
}

}  // namespace

std::string conditionOf(const Expectation& expectation) {
  YamlNode condition = empty_map();
  const auto add = [&](std::string_view key, const std::string& value) {
    if (!value.empty()) put(condition, key, text_node(value));
  };
  add("metric", expectation.subject);
  add("stat", expectation.statistic);
  add("of", expectation.of ? expectation.of->text() : "");
  add("during", expectation.during ? expectation.during->text() : "");
  add("at_least", expectation.at_least.value_or(""));
  add("at_most", expectation.at_most.value_or(""));
  add("is", expectation.is.value_or(""));
  return flow_yaml(condition);
}

bool canVary(const builder::PartForm& form, const editing::SettingField& field) {
  if (field.path.starts_with("call_defaults.")) return !field.value.empty();
  return !(form.prefix.empty() && field.path != "run_for" && field.path != "warm_up" &&
           !field.path.starts_with("network.")) &&
         field.path != builder::kNameField;
}

std::vector<Variation> variationsOf(const YamlNode& root, const std::vector<Knob>& knobs) {
  std::vector<Variation> settings;
  for (const builder::ScenarioPart& part : builder::partsOf(root)) {
    const builder::PartForm form = builder::formOf(root, part);
    for (const editing::SettingField& field : form.fields)
      if (canVary(form, field) && (part.type != builder::ScenarioPart::Type::link || part.link.setting.empty()))
        settings.push_back(variationOf(root, part, form, field));
  }
  std::vector<Variation> all;
  for (const Knob& knob : knobs) {
    const auto same = std::ranges::find(settings, knob.path, &Variation::path);
    all.push_back(
        {knob.label, knob.path,
         fmt::format("{}", fmt::join(knob.values.empty() ? std::vector{knob.low, knob.high} : knob.values, ", ")),
         same != settings.end() ? same->range : ""});
    if (same != settings.end()) settings.erase(same);
  }
  // Without knobs, the load comes first.
  if (const auto first =
          std::ranges::find_if(settings, [](const Variation& one) { return one.path.ends_with(".arrivals"); });
      all.empty() && first != settings.end())
    std::rotate(settings.begin(), first, first + 1);
  all.insert(all.end(), settings.begin(), settings.end());
  return all;
}

std::vector<Target> targetsOf(const Scenario& scenario) {
  std::vector<Target> targets;
  Target together{"all expectations on metrics", {}};
  for (const Expectation& one : scenario.expectations) {
    if (one.kind != ExpectationKind::metric || !one.than.empty() ||
        (!one.variant.empty() && one.variant != scenario.variant))
      continue;
    together.conditions.push_back(conditionOf(one));
    targets.push_back({fmt::format("{} {}", claim_text(one), bounds_text(one)), {together.conditions.back()}});
  }
  if (targets.size() > 1) targets.insert(targets.begin(), together);
  const std::string succeeds = "{ metric: success_rate, at_least: 99% }";
  targets.push_back({"99% of the requests succeed", {succeeds}});
  targets.push_back(
      {"99% succeed, and p99 latency at most 200 ms", {succeeds, "{ metric: latency, stat: p99, at_most: 200ms }"}});
  return targets;
}

bool areNumbers(const std::string& values, const std::string& path) {
  std::vector<std::string> expanded;
  for (const std::string_view item : experiment::split_values(values))
    if (!experiment::append_values(expanded, item)) return false;
  return experiment::numeric_values(expanded, path).has_value();
}

std::vector<Expectation> goalFiguresOf(const Scenario& scenario) {
  std::vector<Expectation> figures;
  const auto add = [&](Expectation figure) {
    figure.at_least = figure.at_most = figure.is = std::nullopt;
    if (std::ranges::count(figures, experiment::figure_request(figure), experiment::figure_request) == 0)
      figures.push_back(std::move(figure));
  };
  for (const Expectation& figure : scenario.result.figures)
    if (!figure.subject.empty()) add(figure);
  add(scene::claimed_figure(scenario));
  for (Expectation figure : chartFiguresOf(scenario)) {
    add(figure);
    if (figure.statistic.empty()) continue;
    for (const char* statistic : {"mean", "p95", "p99"}) {
      figure.statistic = statistic;
      add(figure);
    }
  }
  return figures;
}

bool isHigherBetter(const Expectation& figure) {
  const Metric* metric = find_metric(figure.subject);
  return metric != nullptr && metric->caption.better == Better::higher;
}

}  // namespace orrery::gui
