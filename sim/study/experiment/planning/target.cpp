#include "study/experiment/planning/target.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "patterns/registry.h"
#include "scenario/checks/invariant_names.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/expectations/condition_words.h"
#include "scenario/expectations/read_expectations.h"
#include "scenario/language/language.h"
#include "scenario/migration/old_names.h"
#include "study/experiment/scoped_invariants.h"

namespace orrery::experiment {

namespace {

constexpr std::string_view kOnlyHolding = "a target can only require that invariants hold";

ConditionText invariants_condition(std::string_view name, std::string_view scope) {
  return {.invariants = fmt::format("{}{}{}", name, scope.empty() ? "" : kScopeSeparator, scope)};
}

ConditionText read_condition_words(Reporter& reporter, const YamlNode& node) {
  const PlaceOfPart place_of = places_in(reporter, node);
  const auto words = split_condition(node.text);
  if (!words) {
    reporter.error(place_of(words.error().part), words.error().text, words.error().note);
    return {};
  }
  if (words->invariants && words->is) reporter.error(place_of(*words->is), std::string(kOnlyHolding));
  if (words->invariants && words->covered) reporter.error(place_of(*words->covered), std::string(kOnlyHolding));
  if (words->invariants)
    return invariants_condition(*words->invariants,
                                words->measure.empty() ? "" : words->measure_words().of.value_or(""));
  if (words->is && (words->at_least || words->at_most))
    reporter.error(place_of(*words->is), "an exact value cannot be combined with another bound");
  const auto bound = [&](const auto& part) { return std::string(part.value_or(words->is.value_or(""))); };
  return {.measure = words->measure_text(),
          .at_least = bound(words->at_least),
          .at_most = bound(words->at_most),
          .name = std::string(words->name.value_or("")),
          .is_for_successes = words->covered.has_value(),
          .is_in_words = true};
}

ConditionText read_condition_map(LoadContext& load, const YamlNode& node) {
  const Fields fields(load, node, language::target, "this condition", node.place);
  if (!fields.is_map() || fields.has_unknown_keys() || !fields.exactly_one_of({"metric", "invariants"})) return {};
  const auto text = [&](std::string_view key, std::string_view before = {}) {
    const YamlNode* given = fields.node(key);
    return given == nullptr ? std::string()
                            : fmt::format("{}{}", before, read_scalar(load, *given, "a value", key).value_or(""));
  };
  if (fields.has("invariants")) {
    for (const YamlEntry& entry : node.entries)
      if (entry.key != "invariants" && entry.key != "of")
        load.reporter.error(entry.key_place, fmt::format("'{}' cannot be used with 'invariants'", entry.key),
                            std::string(kOnlyHolding));
    if (text("invariants").empty()) load.reporter.error(node.place, "invariants: expected a name, or all");
    return invariants_condition(text("invariants"), text("of"));
  }
  const bool has_bound = fields.has("at_least") || fields.has("at_most");
  if (has_bound == fields.has("is"))
    load.reporter.error(node.place, "this condition needs either 'is', or at least one of 'at_least' and 'at_most'");
  if (const Metric* metric = find_metric(text("metric"))) check_statistic(load.reporter, node, *metric, false);
  const auto statistic = fields.value<std::string>("stat");
  return {
      .measure = (statistic ? *statistic + " " : "") + text("metric") + text("of", " of ") + text("during", " during "),
      .at_least = text(has_bound ? "at_least" : "is"),
      .at_most = text(has_bound ? "at_most" : "is"),
      .is_for_successes = fields.value<std::string>("for").has_value()};
}

// Errors from here on are phrases.
tl::expected<void, std::string> check_invariants(const Experiment& experiment, const std::string& name) {
  if (name == kAllInvariants) return {};
  std::set<std::string> names;
  for (const Level& level : experiment.levels) {
    for (std::string& one : invariant_names(system_of(level.scenario.groups.front().values)))
      names.insert(std::move(one));
    if (names.contains(name)) return {};
  }
  if (std::string note = migration::renaming_note(name); !note.empty()) return tl::unexpected(std::move(note));
  std::vector<std::string_view> known(names.begin(), names.end());
  known.push_back(kAllInvariants);
  return tl::unexpected(fmt::format("this system has no invariant {}; expected {}{}", in_quotes(name),
                                    one_of(known, known.size()), suggestion(name, known)));
}

// It is enough that one level has the scope. The others stay undecided.
tl::expected<void, std::string> check_scoped_invariant(const Experiment& experiment, const std::string& text) {
  const std::size_t split = text.find(kScopeSeparator);
  const std::string name = text.substr(0, split);
  if (auto known = check_invariants(experiment, name); !known || split == std::string::npos) return known;
  if (name == kAllInvariants) return tl::unexpected<std::string>("'of' cannot be used with 'invariants: all'");
  const auto scope = read_selector(text.substr(split + kScopeSeparator.size()));
  if (!scope) return tl::unexpected(scope.error().text);
  std::string objection;
  for (const Level& level : experiment.levels) {
    const auto error = scope_error(system_of(level.scenario.groups.front().values), name, *scope);
    if (!error) return {};
    objection = error->text + "; " + error->hint;
  }
  return tl::unexpected(objection);
}

tl::expected<void, std::string> read_target_bounds(Condition& condition, const ConditionText& text,
                                                   const Measure& measure) {
  condition.counts_failures = omits_failures(measure) && !text.is_for_successes;
  if (text.is_for_successes && !omits_failures(measure))
    return tl::unexpected(fmt::format("'for successes' cannot be used with {}, which leaves out no failed request",
                                      in_quotes(measure.text)));
  if (condition.counts_failures && measure.is_quotient)
    return tl::unexpected<std::string>(
        "a quotient of a latency cannot count failed requests as too slow; add 'for successes' to leave them out");
  for (const auto& [written, bound] :
       {std::pair{&text.at_least, &condition.at_least}, {&text.at_most, &condition.at_most}}) {
    if (written->empty()) continue;
    const auto figure = read_measured_value(measure.unit, *written);
    if (!figure) return tl::unexpected(figure.error());
    *bound = *figure;
  }
  if (condition.at_least && condition.at_most && *condition.at_least > *condition.at_most)
    return tl::unexpected<std::string>(text.is_in_words ? "the lower bound is above the upper bound"
                                                        : "at_least is above at_most");
  return {};
}

}  // namespace

ConditionText read_condition_node(LoadContext& load, const YamlNode& node, std::string place) {
  ConditionText condition = node.is_text() ? read_condition_words(load.reporter, node) : read_condition_map(load, node);
  condition.place = std::move(place);
  return condition;
}

std::vector<Condition> add_target_measures(const std::vector<ConditionText>& texts, std::vector<AskedMeasure>& asked) {
  std::vector<Condition> target;
  for (const ConditionText& text : texts) {
    if (!text.invariants.empty()) {
      target.push_back({.invariants = text.invariants});
      continue;
    }
    auto measure = text.is_in_words ? std::ranges::find(asked, text.measure, &AskedMeasure::name) : asked.end();
    if (measure == asked.end())
      measure = std::ranges::find_if(asked, [&](const auto& one) { return is_same_measure(one.text, text.measure); });
    if (measure == asked.end()) measure = asked.insert(measure, {.text = text.measure, .origin = text.place});
    if (!text.name.empty()) measure->name = text.name;
    target.push_back({static_cast<std::size_t>(measure - asked.begin())});
  }
  return target;
}

tl::expected<void, std::string> complete_target(Experiment& experiment, const std::vector<ConditionText>& texts) {
  for (std::size_t i = 0; i < texts.size(); ++i) {
    Condition& condition = experiment.target.at(i);
    const auto completed = condition.is_of_invariants()
                               ? check_scoped_invariant(experiment, condition.invariants)
                               : read_target_bounds(condition, texts[i], experiment.measures[condition.measure]);
    if (!completed) return tl::unexpected(fmt::format("{}: error: {}\n", texts[i].place, completed.error()));
  }
  return {};
}

}  // namespace orrery::experiment
