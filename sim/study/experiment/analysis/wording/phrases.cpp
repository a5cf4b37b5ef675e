#include "study/experiment/analysis/wording/phrases.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/core/statistic.h"
#include "base/text/percent.h"
#include "parts/kit/captions.h"
#include "run/metrics.h"
#include "scenario/expectations/measure_words.h"
#include "study/experiment/planning/factor_label.h"
#include "study/experiment/planning/measures.h"

namespace orrery::experiment::wording {

namespace {

// Percentages are hard to read beyond +100% and -90%.
bool is_multiple(const factorial::Contrast& contrast) {
  return contrast.scale == factorial::Scale::ratio &&
         (contrast.mean >= 2 * contrast.other_mean || 10 * contrast.mean < contrast.other_mean);
}

std::string multiple_text(const factorial::Contrast& contrast) {
  const double multiple = std::exp(std::fabs(contrast.effect.value));
  return fmt::format("{:.{}f}", multiple, multiple < 9.95 ? 1 : 0);
}

// Whether a word before "of", "per" or "during" is a plural.
bool has_plural_head(std::string name) {
  name += ' ';
  const std::size_t head_end = std::min({name.find(" of "), name.find(" per "), name.find(" during ")});
  const std::size_t plural = name.find("s ");
  return plural < head_end && plural > 0 && name[plural - 1] != 's';
}

}  // namespace

std::string variant_title(const Scenario& scenario, const std::string& id) {
  constexpr std::size_t kMaxLength = 40;
  const auto variant = std::ranges::find(scenario.variants, id, &Variant::id);
  if (variant == scenario.variants.end() || variant->title.size() > kMaxLength) return {};
  return std::ranges::count(scenario.variants, variant->title, &Variant::title) == 1 ? variant->title : "";
}

std::string measure_title(const Measure& measure) {
  const Metric* metric = metric_of(measure);
  if (metric == nullptr || measure.is_quotient || measure.name != measure_in_words(measure.text) ||
      has_plural_head(measure.name))
    return measure.name;
  // The caption of a total that has a plural names what is counted.
  const Caption caption = caption_of(*metric);
  if (caption.aggregation != Aggregation::total || caption.text.find('~') == std::string_view::npos)
    return measure.name;
  const MeasureWords words = split_measure(measure.text);
  return caption_text(*metric, words.statistic.value_or(""), words.of.value_or(""), false) +
         (words.during ? fmt::format(" during {}", *words.during) : "");
}

std::string singular_name(const Measure& measure) {
  // "The mean" does not say what was measured.
  if (measure.name == "mean" && measure.text.starts_with("mean ")) return measure_in_words(measure.text);
  if (measure.name.starts_with("stddev ") && measure.given_name.empty())
    return "standard deviation of the" + measure.name.substr(measure.name.find(' '));
  std::string name = measure_title(measure);
  if (!has_plural_head(name) || measure.unit == MetricUnit::duration || measure.unit == MetricUnit::rate) return name;
  const std::string first = name.substr(0, name.find(' '));
  const bool is_statistic = read_statistic(first).has_value();
  return name.insert(is_statistic && first.size() < name.size() ? first.size() + 1 : 0,
                     measure.unit == MetricUnit::percent ? "share of " : "number of ");
}

std::string factor_name(const Dimension& factor) {
  if (factor.is_named || !read_statistic(factor.name)) return factor.name;
  return factor.path.substr(factor.path.rfind('.', factor.path.rfind('.') - 1) + 1);
}

std::string level_phrase(const Experiment& experiment, std::size_t level) {
  std::string label = experiment.levels[level].label();
  if (experiment.factors.size() != 1) return label;
  const Dimension& factor = experiment.factors.front();
  const bool is_bare = factor.path != "variant" && factor.path != "scenario" && label == value_with_unit(factor, level);
  return is_bare ? factor_name(factor) + " " + label : label;
}

std::string listed(std::vector<std::string> items, std::size_t most) {
  if (const std::size_t count = items.size(); count > most) {
    items.resize(most - 1);
    items.push_back(fmt::format("{} more", count - items.size()));
  }
  if (items.size() < 2) return items.empty() ? "" : items.front();
  return fmt::format("{} and {}", fmt::join(items.begin(), items.end() - 1, ", "), items.back());
}

std::string percent_text(double share) {
  const double percent = 100 * share;
  if (percent > 0 && percent < 0.05) return "under 0.1%";
  return rounded_percent(share, (percent > 0 && percent < 9.95) || (percent > 99 && percent < 99.95) ? 1 : 0);
}

std::string level_value_text(MetricUnit unit, const LevelFigures& level) {
  if (level.never > 0) return fmt::format("never in {} of {} runs", level.never, level.total());
  return level.finite > 0 ? estimate_text(unit, level.finite_mean) : "no value";
}

std::string qualified_value_text(MetricUnit unit, const LevelFigures& level) {
  const std::string text = level_value_text(unit, level);
  const double failed = level.left_out;
  return failed < kNoticeableShare ? text : fmt::format("{} without the {} that failed", text, percent_text(failed));
}

std::string Phrases::value(std::size_t index, std::size_t value) const {
  const Dimension& dimension = experiment.factors[index];
  const std::string text = value_with_unit(dimension, value);
  if (dimension.path == "variant") {
    const std::string title = variant_title(experiment.levels.front().scenario, text);
    return fmt::format("“{}”", title.empty() ? text : title);
  }
  // "poisson rate=200/s" is spelled out only by setting().
  return effects.design.axes[index].is_numeric() ? text.substr(text.rfind('=') + 1) : text;
}

std::string Phrases::setting(std::size_t index, std::size_t position) const {
  if (effects.design.axes[index].role == factorial::Role::variant) return value(index, position);
  return fmt::format("{} {}", factor(index), value_with_unit(experiment.factors[index], position));
}

std::string Phrases::term(const factorial::Term& term) const {
  std::string text;
  for (const std::size_t index : term.factors) text += (text.empty() ? "" : " × ") + factor(index);
  return text;
}

std::string Phrases::level_value(std::size_t level) const { return qualified_value_text(measure.unit, levels[level]); }

std::string_view Phrases::comparative(int sign) const {
  if (measure.unit == MetricUnit::duration) return sign > 0 ? "longer" : "shorter";
  return sign > 0 ? "higher" : "lower";
}

std::string Phrases::amount(const factorial::Contrast& contrast) const {
  const double effect = contrast.effect.value;
  if (contrast.sign == 0) return "0";
  if (contrast.scale == factorial::Scale::difference)
    return NumberFormat(measure.unit, {effect, std::nullopt}).distance(effect);
  return is_multiple(contrast) ? "a factor of " + multiple_text(contrast) : percent_text(std::fabs(std::expm1(effect)));
}

std::string Phrases::change(const factorial::Contrast& contrast) const {
  if (contrast.is_by_never) return fmt::format("{} often \"never\"", contrast.sign > 0 ? "more" : "less");
  if (contrast.sign == 0) return "no " + std::string(comparative(1));
  return fmt::format("{} {}", is_multiple(contrast) ? multiple_text(contrast) + " times" : amount(contrast),
                     comparative(contrast.sign));
}

std::string_view Phrases::doubt(const factorial::Contrast& contrast) {
  return contrast.tested_direction() != 0 ? kNegligibleText : "within noise";
}

std::string Phrases::influence(std::size_t index) const {
  const factorial::Contrast effect = effects.main_effect(index);
  if (effect.sign == 0 || effect.is_small) return factor(index);
  const std::vector<std::size_t>& ranking = effects.breakdown(index).rankings.front();
  return fmt::format("{} (on average {} with {} than with {}{})", factor(index), change(effect),
                     value(index, ranking.front()), value(index, ranking.back()),
                     effects.matters(index) ? "" : ", unconfirmed");
}

std::string Phrases::means(const factorial::Contrast& contrast) const {
  return fmt::format("{} against {}", number(contrast.mean), number(contrast.other_mean));
}

}  // namespace orrery::experiment::wording
