#include "experiment/plan.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <optional>
#include <set>

#include <fmt/format.h>

#include "core/decimal.h"
#include "core/value_text.h"
#include "patterns/registry.h"
#include "run/outline.h"
#include "scenario/loader.h"

namespace orrery::experiment {

namespace {

constexpr std::size_t kLevelsMost = 10'000;
constexpr std::string_view kVariant = "variant", kScenario = "scenario";

// "12.50" -> "12.5"
std::string without_zeros(std::string text) {
  if (text.find('.') == std::string::npos) return text;
  text.erase(text.find_last_not_of('0') + 1);
  if (text.ends_with('.')) text.pop_back();
  return text;
}

// Splits at the commas that stand in no bracket.
std::vector<std::string_view> split_values(std::string_view text) {
  std::vector<std::string_view> parts;
  int depth = 0;
  std::size_t begin = 0;
  for (std::size_t i = 0; i <= text.size(); ++i) {
    if (i < text.size() && (text[i] == '{' || text[i] == '[')) ++depth;
    if (i < text.size() && (text[i] == '}' || text[i] == ']')) --depth;
    if (i < text.size() && (text[i] != ',' || depth > 0)) continue;
    const std::size_t from = std::min(text.find_first_not_of(' ', begin), i);
    parts.push_back(text.substr(from, text.substr(from, i - from).find_last_not_of(' ') + 1));
    begin = i + 1;
  }
  return parts;
}

// Every combination, the last factor's values changing first.
std::vector<std::vector<std::string>> combinations(const std::vector<Factor>& factors) {
  std::vector<std::vector<std::string>> all{{}};
  for (const Factor& factor : factors) {
    std::vector<std::vector<std::string>> longer;
    for (const std::vector<std::string>& start : all)
      for (const std::vector<std::string>& row : factor.rows) {
        longer.push_back(start);
        longer.back().insert(longer.back().end(), row.begin(), row.end());
      }
    all = std::move(longer);
  }
  return all;
}

// The end of each path that no other has: "count", "a.timeout" beside "b.timeout".
std::vector<std::string> short_names(const std::vector<std::string>& paths) {
  std::vector<std::string> names;
  for (const std::string& path : paths) {
    std::size_t at = path.rfind('.');
    const auto is_shared = [&] {
      return std::any_of(paths.begin(), paths.end(), [&](const std::string& other) {
        return &other != &path && other != path && other.ends_with(path.substr(at));
      });
    };
    while (at != std::string::npos && at > 0 && is_shared()) at = path.rfind('.', at - 1);
    names.push_back(at == std::string::npos ? path : path.substr(at + 1));
  }
  return names;
}

// By the first path of each factor: the others change with it.
std::string level_name(const std::vector<Factor>& factors, const std::vector<std::string>& names,
                       const std::vector<std::string>& values) {
  if (factors.empty()) return std::string(kDefaultLevel);
  if (factors.size() == 1) return values.front();
  std::string text;
  std::size_t at = 0;
  for (const Factor& factor : factors) {
    text += fmt::format("{}{} {}", at == 0 ? "" : ", ", names[at], values[at]);
    at += factor.paths.size();
  }
  return text;
}

// As a sentence asks for it, whatever variant it was written for.
std::string measure_text(const Expectation& figure) {
  std::string text = figure.subject;
  if (!figure.statistic.empty()) text = fmt::format("{} {}", figure.statistic, text);
  if (figure.of) text += " of " + figure.of->text();
  if (figure.during) text += fmt::format(" during {}..{}", figure.during->begin.text(), figure.during->end.text());
  return text;
}

tl::expected<ScenarioText, std::string> text_of(const std::string& name) {
  return read_scenario_text(name).map_error([](const Diagnostics& errors) { return errors.str(); });
}

// The figures of its own sentence, each once.
tl::expected<std::vector<std::string>, std::string> own_measures(const ScenarioText& text) {
  const auto scenarios = ParsedScenario(text).load_each();
  if (!scenarios) return tl::unexpected(scenarios.error().str());
  std::vector<std::string> measures;
  for (const Expectation& figure : outline_of(*scenarios).sentence.figures) {
    std::string asked = measure_text(figure);
    if (std::find(measures.begin(), measures.end(), asked) == measures.end()) measures.push_back(std::move(asked));
  }
  if (measures.empty())
    return tl::unexpected(
        fmt::format("orrery batch: {} has no metrics in its result sentence; specify one, such as "
                    "--measure 'p99 latency of client'\n",
                    text.name));
  return measures;
}

constexpr std::string_view kPer = " per ", kAs = " as ";

// Takes the names off that people are to read: "p99 latency of client as delay".
std::vector<std::string> take_names(std::vector<std::string>& measures) {
  std::vector<std::string> names;
  for (std::string& measure : measures) {
    const std::size_t as = measure.find(kAs);
    names.push_back(as == std::string::npos ? std::string() : measure.substr(as + kAs.size()));
    measure.resize(std::min(as, measure.size()));
  }
  return names;
}

// What a scenario's sentence is asked for: of a quotient, both figures.
std::vector<std::string> figures_of(const std::vector<std::string>& measures) {
  std::vector<std::string> figures;
  for (const std::string& measure : measures) {
    const std::size_t per = measure.find(kPer);
    figures.push_back(measure.substr(0, per));
    if (per != std::string::npos) figures.push_back(measure.substr(per + kPer.size()));
  }
  return figures;
}

// "leaderless time of server"
std::string in_words(std::string measure) {
  std::replace(measure.begin(), measure.end(), '_', ' ');
  return measure;
}

std::vector<Measure> measures_of(const std::vector<std::string>& asked, const std::vector<std::string>& names,
                                 const std::vector<Expectation>& figures) {
  std::vector<Measure> measures;
  auto figure = figures.begin();
  for (std::size_t i = 0; i < asked.size(); ++i) {
    Measure& measure =
        measures.emplace_back(Measure{measure_text(*figure), find_metric(figure->subject)->unit, false, {}});
    ++figure;
    if (asked[i].find(kPer) != std::string::npos)
      measure = {fmt::format("{}{}{}", measure.text, kPer, measure_text(*figure++)), MetricUnit::ratio, true, {}};
    measure.name = names[i].empty() ? in_words(measure.text) : names[i];
  }
  return measures;
}

// A level's scenario, from texts that are parsed once.
class Loading {
 public:
  Loading(const Question& question, std::vector<std::string> measures)
      : question_(question), measures_(std::move(measures)) {}

  tl::expected<Scenario, std::string> load(const std::vector<std::string>& paths,
                                           const std::vector<std::string>& values) {
    std::string name = question_.scenario;
    LoadOptions options{question_.variant, question_.set};
    for (std::size_t i = 0; i < paths.size(); ++i) {
      if (paths[i] == kScenario)
        name = values[i];
      else if (paths[i] == kVariant)
        options.variant = values[i];
      else
        options.overrides.emplace_back(paths[i], values[i]);
    }
    auto parsed = parsed_.find(name);
    if (parsed == parsed_.end()) {
      const auto text = text_of(name);
      if (!text) return tl::unexpected(text.error());
      parsed = parsed_.emplace(name, ParsedScenario(*text)).first;
      parsed->second.ask_for(measures_);
    }
    return parsed->second.load(options).map_error([](const Diagnostics& errors) { return errors.str(); });
  }

 private:
  const Question& question_;
  const std::vector<std::string> measures_;
  std::map<std::string, ParsedScenario> parsed_;
};

// Without anything to vary, the variants are the levels.
std::vector<Factor> factors_of(const Question& question, const Scenario& scenario) {
  if (!question.vary.empty() || !question.variant.empty() || scenario.variants.empty()) return question.vary;
  Factor variants{{std::string(kVariant)}, {}};
  for (const Variant& variant : scenario.variants) variants.rows.push_back({variant.id});
  return {variants};
}

// A bound of the unit; what is no such figure is a phrase of what was expected.
tl::expected<double, std::string> read_figure(MetricUnit unit, const std::string& text) {
  const auto as_double = [](auto figure) { return static_cast<double>(figure); };
  const auto read = [&]() -> Read<double> {
    switch (unit) {
      case MetricUnit::duration:
        return read_duration(text).map([](Duration duration) { return static_cast<double>(duration.nanoseconds()); });
      case MetricUnit::bytes: return read_size(text).map(as_double);
      case MetricUnit::percent: return read_percent(text);
      case MetricUnit::rate: return read_rate(text);
      case MetricUnit::count:
      case MetricUnit::ratio: break;
    }
    return read_number(text);
  };
  return read().map_error([](const ValueError& error) { return error.text; });
}

// Where the text is, among those that there are; the first where it is empty.
template <class List, class NameOf>
tl::expected<std::size_t, std::string> find_named(const char* what, const std::string& text, const List& list,
                                                  const NameOf& name_of) {
  std::vector<std::string_view> names;
  for (const auto& one : list) names.push_back(name_of(one));
  const auto found = text.empty() ? names.begin() : std::find(names.begin(), names.end(), text);
  if (found != names.end()) return static_cast<std::size_t>(found - names.begin());
  return tl::unexpected(fmt::format("there is no {} {}; expected {}", what, in_quotes(text), one_of(names)));
}

// Removes a leading "at most" or "at least".
Published::Relation take_relation(std::string& figure) {
  for (const auto relation : {Published::Relation::at_most, Published::Relation::at_least}) {
    if (!figure.starts_with(relation_prefix(relation))) continue;
    figure.erase(0, relation_prefix(relation).size());
    return relation;
  }
  return Published::Relation::equal;
}

tl::expected<Published, std::string> read_published(const PublishedText& text, const Experiment& experiment) {
  const auto find_level = [&](const std::string& name) {
    return find_named("level", name, experiment.levels, [](const Level& one) { return std::string_view(one.name); });
  };
  const auto level = find_level(text.level);
  if (!level) return tl::unexpected(level.error());
  const auto measure = find_named("measure", in_words(text.measure), experiment.measures,
                                  [](const Measure& one) { return std::string_view(one.name); });
  if (!measure) return tl::unexpected(measure.error());
  Published published{*level, *measure, text.statistic, 0, 0, text.because};
  std::string figure = text.is;
  published.relation = take_relation(figure);
  constexpr std::string_view kTimes = " times ";
  if (const std::size_t times = figure.find(kTimes); times != std::string::npos) {
    const auto baseline = find_level(figure.substr(times + kTimes.size()));
    if (!baseline) return tl::unexpected("is: " + baseline.error());
    published.baseline = *baseline;
    figure.resize(times);
  }
  const MetricUnit unit = published.baseline ? MetricUnit::ratio : experiment.measures[*measure].unit;
  const auto value = read_figure(unit, figure);
  if (!value) return tl::unexpected("is: " + value.error());
  published.value = *value;
  if (text.within.empty()) return published;
  if (published.relation != Published::Relation::equal)
    return tl::unexpected(std::string("within cannot be combined with 'at most' or 'at least'"));
  // Of a share, 5% is five points; of anything else, a twentieth of the figure.
  const auto share = read_percent(text.within);
  if (share && unit != MetricUnit::percent) {
    published.tolerance = *share * *value;
    return published;
  }
  const auto tolerance = read_figure(unit, text.within);
  if (!tolerance) return tl::unexpected("within: " + tolerance.error());
  published.tolerance = *tolerance;
  return published;
}

std::string folder_name(const std::string& scenario) {
  std::string name = scenario.substr(scenario.rfind('/') + 1);
  if (name.ends_with(".yaml")) name.resize(name.size() - 5);
  return name;
}

}  // namespace

std::optional<Quantity> read_quantity(std::string_view text) {
  const std::size_t last_digit = text.find_last_of("0123456789");
  if (last_digit == std::string_view::npos) return std::nullopt;
  std::size_t begin = text.find_last_not_of("0123456789.", last_digit);
  begin = text.find_first_of("0123456789", begin == std::string_view::npos ? 0 : begin + 1);
  return Quantity{text.substr(0, begin), text.substr(begin, last_digit + 1 - begin), text.substr(last_digit + 1)};
}

tl::expected<std::vector<std::string>, std::string> expand_values(std::string_view text) {
  constexpr std::string_view kTo = " to ";
  const std::size_t to = text.find(kTo);
  if (to == std::string_view::npos) return std::vector<std::string>{std::string(text)};
  const std::string_view behind = text.substr(to + kTo.size());
  const bool is_sum = behind.find(" by ") != std::string_view::npos;
  const std::size_t step = is_sum ? behind.find(" by ") : behind.find(" times ");
  const auto refuse = [&] {
    return tl::unexpected(
        fmt::format("expected a range such as '3 to 9 by 2' or '1ms to 8ms times 2', found {}", in_quotes(text)));
  };
  if (step == std::string_view::npos) return refuse();
  const auto first = read_quantity(text.substr(0, to)), last = read_quantity(behind.substr(0, step));
  const auto by = read_quantity(behind.substr(step + (is_sum ? 4 : 7)));
  if (!first || !last || !by || first->unit != last->unit || by->unit != (is_sum ? first->unit : "") ||
      !last->before.empty() || !by->before.empty())
    return refuse();
  // In millionths, so that sums are exact.
  constexpr std::int64_t kScale = 1'000'000;
  const auto low = scale_exactly(first->number, kScale, "millionths"), high = scale_exactly(last->number, kScale, "");
  const auto change = scale_exactly(by->number, kScale, "millionths");
  if (!low || !high || !change || *low > *high || *change <= (is_sum ? 0 : kScale) || (!is_sum && *low == 0))
    return refuse();
  std::vector<std::string> values;
  for (std::int64_t at = *low; at <= *high && values.size() < kLevelsMost;) {
    const std::string number = without_zeros(fmt::format("{}.{:06}", at / kScale, at % kScale));
    values.push_back(fmt::format("{}{}{}", first->before, number, first->unit));
    at = is_sum ? at + *change
                : std::llround(static_cast<double>(at) * (static_cast<double>(*change) / static_cast<double>(kScale)));
  }
  return values;
}

tl::expected<Factor, std::string> read_factor(std::string_view text) {
  const std::size_t equals = text.find('=');
  if (equals == std::string_view::npos || equals == 0 || equals + 1 == text.size())
    return tl::unexpected(
        fmt::format("expected PATH=VALUE,VALUE such as system.server.count=3,5,7, found {}", in_quotes(text)));
  Factor factor{{std::string(text.substr(0, equals))}, {}};
  for (const std::string_view part : split_values(text.substr(equals + 1))) {
    const auto values = expand_values(part);
    if (!values) return tl::unexpected(values.error());
    for (const std::string& value : *values) factor.rows.push_back({value});
  }
  return factor;
}

tl::expected<Experiment, std::string> plan(const Question& question) {
  const auto text = text_of(question.scenario);
  if (!text) return tl::unexpected(text.error());
  std::vector<std::string> measures = question.measures;
  if (measures.empty()) {
    auto own = own_measures(*text);
    if (!own) return tl::unexpected(own.error());
    measures = *std::move(own);
  }
  const std::vector<std::string> measure_names = take_names(measures);
  const auto as_it_stands = load_scenario_text(*text);
  if (!as_it_stands) return tl::unexpected(as_it_stands.error().str());

  Experiment experiment;
  experiment.name = question.name.empty() ? folder_name(as_it_stands->name) : question.name;
  experiment.title = question.title.empty() ? as_it_stands->title : question.title;
  experiment.story = question.story;
  experiment.source = question.source;
  experiment.seeds = question.seeds;
  experiment.precision = question.precision;
  experiment.is_judged = question.is_judged;
  const std::vector<Factor> factors = factors_of(question, *as_it_stands);
  const ParsedScenario parsed(*text);
  std::set<std::string> varied;
  std::size_t count = 1;
  for (const Factor& factor : factors) {
    for (const std::string& path : factor.paths) {
      if (!varied.insert(parsed.declared_path(path)).second)
        return tl::unexpected(fmt::format("orrery batch: {} is varied twice\n", path));
      experiment.paths.push_back(path);
    }
    count *= factor.rows.size();
    if (count > kLevelsMost)
      return tl::unexpected(fmt::format("orrery batch: too many levels; the limit is {}\n", kLevelsMost));
  }
  const std::vector<std::string> names = short_names(experiment.paths);
  Loading loading(question, figures_of(measures));
  InputRecorder recorder;
  for (std::vector<std::string>& values : combinations(factors)) {
    auto scenario = loading.load(experiment.paths, values);
    if (!scenario) return tl::unexpected(scenario.error());
    std::string name =
        factors.empty() && !question.variant.empty() ? question.variant : level_name(factors, names, values);
    experiment.levels.push_back({std::move(name), std::move(values), *std::move(scenario)});
    auto inputs = recorder.take();
    if (!inputs) return tl::unexpected(fmt::format("orrery batch: {}\n", inputs.error()));
    experiment.levels.back().inputs = *std::move(inputs);
  }
  experiment.measures = measures_of(measures, measure_names, experiment.levels.front().scenario.result.figures);
  for (const PublishedText& one : question.published) {
    auto published = read_published(one, experiment);
    if (!published) return tl::unexpected(fmt::format("{}: error: {}\n", one.place, published.error()));
    experiment.published.push_back(*std::move(published));
  }
  return experiment;
}

}  // namespace orrery::experiment
