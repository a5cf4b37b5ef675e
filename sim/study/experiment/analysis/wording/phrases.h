// The names and amounts from which the conclusions about one measure are built.
#pragma once

#include <string>
#include <vector>

#include "study/experiment/analysis/summary.h"

namespace orrery::experiment::wording {

// Empty unless the title is short and tells the variant from the others.
std::string variant_title(const Scenario& scenario, const std::string& id);
// For headings and axes. It is the measure's name, unless that is no noun: "messages processed by billing" for
// `handled`.
std::string measure_title(const Measure& measure);
// A singular subject: "messages of server" -> "number of messages of server", "max hops" -> "max number of hops".
std::string singular_name(const Measure& measure);
// "workers". A statistic would read as that of the measure, so it keeps its setting: "service_time.mean".
std::string factor_name(const Dimension& factor);
// The label of a level, after the name of the factor if it is a bare value: "workers 8".
std::string level_phrase(const Experiment& experiment, std::size_t level);
// "a, b and c", or "a, b, c and 4 more".
std::string listed(std::vector<std::string> items, std::size_t most = 4);
// "3.2%", "44%", "99.7%"
std::string percent_text(double share);
// "12.3 ms", "never in 3 of 10 runs" or "no value".
std::string level_value_text(MetricUnit unit, const LevelFigures& level);
// The same with the share of failed requests, if it leaves out many.
std::string qualified_value_text(MetricUnit unit, const LevelFigures& level);

struct Phrases {
  // The summary must have effects.
  Phrases(const Experiment& of, const Summary& summary, std::size_t index)
      : experiment(of),
        measure(of.measures[index]),
        levels(summary.figures[index]),
        effects(summary.effects.at(index)) {}

  std::string subject() const { return singular_name(measure); }
  std::string factor(std::size_t index) const { return factor_name(experiment.factors[index]); }
  // "200/s"; a variant is called by its title.
  std::string value(std::size_t index, std::size_t value) const;
  // The same with the factor's name, unless the value explains itself: "rate 200/s".
  std::string setting(std::size_t index, std::size_t value) const;
  // "rate × workers"
  std::string term(const factorial::Term& term) const;
  std::string number(double value) const { return mean_text(measure.unit, value); }
  std::string level_value(std::size_t level) const;

  std::string_view comparative(int sign) const;  // "lower", "longer"
  static std::string_view superlative(int sign) { return sign > 0 ? "highest" : "lowest"; }
  // "44%", "a factor of 12", "3.5 percentage points". The contrast must have a size.
  std::string amount(const factorial::Contrast& contrast) const;
  // "44% lower", "12 times higher", "more often "never""
  std::string change(const factorial::Contrast& contrast) const;
  // Why a contrast has no direction: "negligible" or "within noise".
  static std::string_view doubt(const factorial::Contrast& contrast);
  // "workers (on average 62% lower with 8 than with 2)"
  std::string influence(std::size_t index) const;
  // "6.2 ms against 11.1 ms"
  std::string means(const factorial::Contrast& contrast) const;

  const Experiment& experiment;
  const Measure& measure;
  const std::vector<LevelFigures>& levels;
  const factorial::Effects& effects;
};

}  // namespace orrery::experiment::wording
