#include "study/experiment/storage/experiment_json.h"

#include <algorithm>

#include <nlohmann/json.hpp>

#include "base/core/statistic.h"

namespace orrery::experiment {

namespace {

using StoredJson = nlohmann::json;

// Each fields() lists the stored members of a type once, for both directions.
template <class Visit>
void fields(Level& level, const Visit& visit) {
  visit("values", level.values);
}
template <class Visit>
void fields(Measure& measure, const Visit& visit) {
  visit("text", measure.text);
  visit("unit", measure.unit);
  visit("is_quotient", measure.is_quotient);
  visit("name", measure.name);
  visit("given_name", measure.given_name);
  visit("histogram_label", measure.histogram_label);
}
template <class Visit>
void fields(Published& published, const Visit& visit) {
  visit("level", published.level);
  visit("measure", published.measure);
  visit("statistic", published.statistic);
  visit("value", published.value);
  visit("tolerance", published.tolerance);
  visit("because", published.because);
  visit("relation", published.relation);
  visit("baseline", published.baseline);
}
template <class Visit>
void fields(Condition& condition, const Visit& visit) {
  visit("measure", condition.measure);
  visit("at_least", condition.at_least);
  visit("at_most", condition.at_most);
  visit("invariants", condition.invariants);
  visit("counts_failures", condition.counts_failures);
}
template <class Visit>
void fields(Dimension& factor, const Visit& visit) {
  visit("path", factor.path);
  visit("name", factor.name);
  visit("values", factor.values);
  visit("is_named", factor.is_named);
  visit("unit", factor.unit);
}
template <class Visit>
void fields(TimeSeries::Window& window, const Visit& visit) {
  visit("begin", window.begin);
  visit("end", window.end);
}
template <class Visit>
void fields(TimeSeries& series, const Visit& visit) {
  visit("measure", series.measure);
  visit("first", series.first);
  visit("windows", series.windows);
}
template <class Visit>
void fields(Objective& objective, const Visit& visit) {
  visit("text", objective.text);
  visit("name", objective.name);
  visit("is_maximised", objective.is_maximised);
  visit("measure", objective.measure);
  visit("costs", objective.costs);
  visit("unit", objective.unit);
}
template <class Visit>
void fields(TriedLevel& level, const Visit& visit) {
  visit("name", level.name);
  visit("error", level.error);
  visit("runs", level.runs);
  visit("aborted", level.aborted);
  visit("violations", level.violations);
  visit("damaged", level.damaged);
}
template <class Visit>
void fields(Tuning& tuning, const Visit& visit) {
  visit("objectives", tuning.objectives);
  visit("budget", tuning.budget);
  visit("combinations", tuning.combinations);
  visit("names", tuning.names);
  visit("tried", tuning.tried);
}
template <class Visit>
void fields(Experiment& experiment, const Visit& visit) {
  visit("name", experiment.name);
  visit("title", experiment.title);
  visit("story", experiment.story);
  visit("paths", experiment.paths);
  visit("levels", experiment.levels);
  visit("measures", experiment.measures);
  visit("seeds", experiment.seeds);
  visit("precision", experiment.precision);
  visit("is_judged", experiment.is_judged);
  visit("source", experiment.source);
  visit("published", experiment.published);
  visit("baseline", experiment.baseline);
  visit("factors", experiment.factors);
  visit("series", experiment.series);
  visit("notes", experiment.notes);
  visit("target", experiment.target);
  visit("find", experiment.find);
  visit("searched", experiment.searched);
  visit("tuning", experiment.tuning);
}

template <class T>
constexpr bool kIsPlain = std::is_arithmetic_v<T> || std::is_enum_v<T> || std::is_same_v<T, std::string>;

template <class T>
StoredJson encoded(const T& value) {
  if constexpr (std::is_same_v<T, MetricUnit>) {
    return base_unit_text(value);
  } else if constexpr (std::is_same_v<T, Duration>) {
    return value.nanoseconds();
  } else if constexpr (std::is_same_v<T, Seeds>) {
    return seeds_text(value);
  } else if constexpr (kIsPlain<T>) {
    return value;
  } else if constexpr (requires { value.has_value(); }) {
    return value ? encoded(*value) : StoredJson();
  } else if constexpr (requires { value.size(); }) {
    StoredJson list = StoredJson::array();
    for (const auto& item : value) list.push_back(encoded(item));
    return list;
  } else {
    StoredJson object = StoredJson::object();
    // The visitor only reads.
    fields(const_cast<T&>(value), [&](const char* key, const auto& member) { object[key] = encoded(member); });
    return object;
  }
}

// Throws std::exception.
template <class T>
void decode(const StoredJson& json, T& value) {
  if constexpr (std::is_same_v<T, MetricUnit>) {
    value = unit_from(json.get<std::string>());
  } else if constexpr (std::is_same_v<T, Duration>) {
    value = Duration::nanoseconds(json.get<std::int64_t>());
  } else if constexpr (std::is_same_v<T, Seeds>) {
    const auto seeds = read_seeds(json.get<std::string>());
    if (!seeds) throw std::invalid_argument("seeds");
    value = *seeds;
  } else if constexpr (kIsPlain<T>) {
    json.get_to(value);
  } else if constexpr (requires { value.has_value(); }) {
    if (!json.is_null()) decode(json, value.emplace());
  } else if constexpr (requires { value.size(); }) {
    for (const StoredJson& item : json.get_ref<const StoredJson::array_t&>()) decode(item, value.emplace_back());
  } else {
    fields(value, [&](const char* key, auto& member) {
      if (json.contains(key)) decode(json[key], member);
    });
  }
}

bool has_valid_factors(const Experiment& experiment) {
  std::size_t grid = 1;
  for (const Dimension& factor : experiment.factors) {
    grid *= factor.values.size();
    if (grid == 0 || grid > experiment.levels.size()) return false;
  }
  return experiment.factors.empty() || grid == experiment.levels.size();
}

bool has_valid_tuning(const Experiment& experiment) {
  const Tuning& tuning = experiment.tuning;
  if (!experiment.is_tuned()) return !tuning.has_searched();
  if (tuning.names.empty()) return false;
  return tuning.objectives.size() <= kMaxObjectives && tuning.names.size() == experiment.paths.size() &&
         std::ranges::all_of(tuning.objectives, [&](const Objective& one) {
           return one.measure ? *one.measure < experiment.scalar_measures()
                              : one.costs.size() == experiment.levels.size();
         });
}

// Summaries and reports index with these members.
bool is_consistent(const Experiment& experiment) {
  const std::size_t levels = experiment.levels.size(), measures = experiment.measures.size();
  const auto has_all_values = [&](const Level& level) { return level.values.size() == experiment.paths.size(); };
  const auto is_valid_figure = [&](const Published& published) {
    return published.level < levels && published.baseline.value_or(0) < levels &&
           published.measure < experiment.scalar_measures() && published.relation <= Published::Relation::at_least &&
           (published.statistic.empty() || read_statistic(published.statistic).has_value());
  };
  const auto is_valid_series = [&](const TimeSeries& series) {
    const auto is_forward = [](const TimeSeries::Window& window) {
      return Duration() <= window.begin && window.begin < window.end;
    };
    return series.measure < experiment.scalar_measures() && series.first < measures && !series.windows.empty() &&
           series.windows.size() <= measures - series.first && std::ranges::all_of(series.windows, is_forward);
  };
  return experiment.baseline < levels && experiment.scalar_measures() > 0 && has_valid_factors(experiment) &&
         has_valid_tuning(experiment) && std::ranges::all_of(experiment.levels, has_all_values) &&
         std::ranges::all_of(experiment.series, is_valid_series) &&
         std::ranges::all_of(experiment.target,
                             [&](const Condition& one) { return one.measure < experiment.scalar_measures(); }) &&
         std::ranges::all_of(experiment.published, is_valid_figure);
}

}  // namespace

std::string experiment_json(const Experiment& experiment) {
  return encoded(experiment).dump(-1, ' ', false, StoredJson::error_handler_t::replace);
}

std::optional<Experiment> experiment_from_json(std::string_view text) try {
  Experiment experiment;
  decode(StoredJson::parse(text), experiment);
  if (!is_consistent(experiment)) return std::nullopt;
  return experiment;
} catch (const std::exception&) {
  return std::nullopt;
}

MetricUnit unit_from(std::string_view text) {
  for (const MetricUnit unit : {MetricUnit::duration, MetricUnit::bytes, MetricUnit::memory, MetricUnit::percent,
                                MetricUnit::rate, MetricUnit::ratio})
    if (text == base_unit_text(unit)) return unit;
  return MetricUnit::count;
}

}  // namespace orrery::experiment
