#include "study/experiment/planning/plan.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <set>
#include <span>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "base/text/quoted.h"
#include "run/outline.h"
#include "run/summary_queries.h"
#include "scenario/language/several_values.h"
#include "scenario/loader.h"
#include "study/experiment/planning/factor_label.h"
#include "study/experiment/planning/measures.h"
#include "study/experiment/planning/target.h"
#include "study/experiment/tuning/objectives.h"

namespace orrery::experiment {

namespace {

constexpr std::string_view kVariant = "variant", kScenario = "scenario";

tl::expected<ScenarioText, std::string> text_of(const Question& question, const std::string& name) {
  const auto text = read_scenario_text(name);
  if (!text) return tl::unexpected(text.error().str());
  return question.as.empty() || name != question.scenario ? *text : scenario_text_as(text->text, question.as);
}

// The figures of its own sentence, each once.
tl::expected<std::vector<std::string>, std::string> own_measures(const ScenarioText& text) {
  const auto scenarios = ParsedScenario(text).load_each();
  if (!scenarios) return tl::unexpected(scenarios.error().str());
  std::vector<std::string> measures;
  for (const Expectation& figure : outline_of(*scenarios).sentence.figures) {
    std::string asked = figure_request(figure);
    if (std::find(measures.begin(), measures.end(), asked) == measures.end()) measures.push_back(std::move(asked));
  }
  return measures;
}

// For a scenario that names no figure: the success rate of each group of clients, or else the first figure that
// `run --metrics` prints.
std::vector<AskedMeasure> default_measures(const Scenario& scenario) {
  std::vector<AskedMeasure> measures;
  for (const Group& group : scenario.groups)
    if (group.kind->has_operations) measures.push_back({"success_rate of " + group.name});
  if (!measures.empty()) return measures;
  const SummaryQuery first = summary_queries(scenario).at(0);
  return {{fmt::format("{}{}{}{}{}", first.query.statistic, first.query.statistic.empty() ? "" : " ",
                       first.query.metric->name, first.of.empty() ? "" : " of ", first.of)}};
}

// Loads the scenarios of levels from texts that are parsed once.
class Loading {
 public:
  Loading(const Question& question, const std::vector<Factor>& factors, const std::vector<AskedMeasure>& measures)
      : question_(question), factors_(factors), measures_(measures), requests_(figure_requests(measures)) {}

  tl::expected<Scenario, std::string> load(const Level& level) {
    std::string name = question_.scenario;
    LoadOptions options{question_.variant, question_.set};
    auto value = level.values.begin();
    for (const Factor& factor : factors_)
      for (const std::string& path : factor.paths) {
        if (path == kScenario)
          name = scenario_beside(factor.directory, *value);
        else if (path == kVariant)
          options.variant = *value;
        else
          add_override(options, path, *value);
        ++value;
      }
    const bool is_first = parsed_.empty();
    auto parsed = parsed_.find(name);
    if (parsed == parsed_.end()) {
      const auto text = text_of(question_, name);
      if (!text) return tl::unexpected(text.error());
      parsed = parsed_.emplace(name, ParsedScenario(*text)).first;
      parsed->second.ask_for(requests_);
    }
    auto scenario = parsed->second.load(options).map_error(
        [&](const Diagnostics& errors) { return with_origins(errors, level).str(); });
    if (scenario) scenario->warnings = with_origins(scenario->warnings, level);
    // The first level defines the measures, and a figure of another variant has no metric there.
    if (scenario && is_first && std::ranges::count(scenario->result.figures, "", &Expectation::subject) > 0)
      return tl::unexpected(
          std::string("orrery batch: a measure applies to every variant that runs; choose one with --variant\n"));
    return scenario;
  }

 private:
  // The loader attributes every override to --set, and every measure to --measure.
  Diagnostics with_origins(const Diagnostics& diagnostics, const Level& level) const {
    std::vector<Diagnostic> list(diagnostics.begin(), diagnostics.end());
    for (Diagnostic& one : list) {
      if (std::string origin = origin_of(one, measures_); !origin.empty()) one.file = std::move(origin);
      auto value = level.values.begin();
      for (const Factor& factor : factors_)
        for (std::size_t i = 0; i < factor.paths.size(); ++i)
          if (is_of_override(one, factor.paths[i], *value++))
            one.file = factor.places.empty() ? "--vary" : factor.places[i];
    }
    return Diagnostics(std::move(list));
  }

  // A varied value goes before its varied parts, which it would otherwise overwrite.
  void add_override(LoadOptions& options, const std::string& path, const std::string& value) const {
    const auto part = std::find_if(options.overrides.begin() + std::ssize(question_.set), options.overrides.end(),
                                   [&](const auto& earlier) { return earlier.first.starts_with(path + "."); });
    options.overrides.emplace(part, path, value);
  }

  const Question& question_;
  const std::vector<Factor>& factors_;
  const std::vector<AskedMeasure>& measures_;
  const std::vector<std::string> requests_;
  std::map<std::string, ParsedScenario> parsed_;
};

// Without anything to vary, the variants are the levels.
std::vector<Factor> factors_of(const Question& question, const Scenario& scenario) {
  if (!question.vary.empty() || !question.variant.empty() || scenario.variants.empty()) return question.vary;
  Factor variants{{std::string(kVariant)}, {}};
  for (const Variant& variant : scenario.variants) variants.rows.push_back({variant.id});
  return {variants};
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
  const auto level = text.level.empty() ? std::size_t{0} : find_level(experiment, text.level);
  if (!level) return tl::unexpected(level.error());
  const auto measure = find_named("measure", measure_in_words(text.measure),
                                  std::span(experiment.measures).first(experiment.scalar_measures()),
                                  [](const Measure& one) { return std::string_view(one.name); });
  if (!measure) return tl::unexpected(measure.error());
  Published published{*level, *measure, text.statistic, 0, 0, text.because};
  std::string figure = text.is;
  published.relation = take_relation(figure);
  constexpr std::string_view kTimes = " times ";
  if (const std::size_t times = figure.find(kTimes); times != std::string::npos) {
    const auto baseline = find_level(experiment, figure.substr(times + kTimes.size()));
    if (!baseline) return tl::unexpected("is: " + baseline.error());
    published.baseline = *baseline;
    figure.resize(times);
  }
  const MetricUnit unit = published.baseline ? MetricUnit::ratio : experiment.measures[*measure].unit;
  const auto value = read_measured_value(unit, figure);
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
  const auto tolerance = read_measured_value(unit, text.within);
  if (!tolerance) return tl::unexpected("within: " + tolerance.error());
  published.tolerance = *tolerance;
  return published;
}

std::string folder_name(const std::string& scenario) {
  std::string name = scenario.substr(scenario.rfind('/') + 1);
  if (name.ends_with(".yaml")) name.resize(name.size() - 5);
  return name;
}

class Planner {
 public:
  explicit Planner(const Question& question) : question_(question) {}

  tl::expected<Experiment, std::string> run() {
    const auto text = text_of(question_, question_.scenario);
    if (!text) return tl::unexpected(text.error());
    const auto scenario = load_scenario_text(*text);
    if (!scenario) return tl::unexpected(scenario.error().str());
    out_.name = question_.name.empty() ? folder_name(scenario->name) : question_.name;
    out_.title = question_.title.empty() ? scenario->title : question_.title;
    out_.story = question_.story;
    out_.source = question_.source;
    out_.seeds = question_.seeds;
    out_.precision = question_.precision;
    out_.is_judged = question_.is_judged || !question_.target.empty() || !question_.objectives.empty();
    out_.find = question_.find;
    out_.searched = question_.searched;
    factors_ = factors_of(question_, *scenario);
    if (const Done checked = check_objectives(question_, factors_); !checked)
      return tl::unexpected(refuse(checked.error()).error());
    return name_levels(*text)
        .and_then([&] { return read_measures(*text, *scenario); })
        .and_then([&] { return choose_example(); })
        .and_then([&] { return plan_series(); })
        .and_then([&] { return load_levels(); })
        .and_then([&] { return read_published_values(); })
        .and_then([&] { return complete_target(out_, question_.target); })
        .and_then([&] { return complete_tuning(); })
        .map([&] {
          add_notes(*scenario);
          return std::move(out_);
        });
  }

 private:
  using Done = tl::expected<void, std::string>;

  Done refuse(const std::string& phrase) const {
    return tl::unexpected(question_.file.empty() ? fmt::format("orrery batch: {}\n", phrase)
                                                 : fmt::format("{}: error: {}\n", question_.file, phrase));
  }

  std::vector<tuning::Point> tuned_points() const {
    constexpr std::size_t kExamples = 1000;
    if (!question_.points.empty()) return question_.points;
    RandomStream random(1, "tuning", "examples");
    const std::vector<tuning::Point> sample = tuning::sample_points(space_of(factors_), kExamples, random);
    const std::set<tuning::Point> distinct(sample.begin(), sample.end());
    return {distinct.begin(), distinct.end()};
  }

  // Keeps the first level that loads. If none does, the shortest error shows what they have in common.
  Done choose_example() {
    if (!out_.is_tuned() || !question_.points.empty()) return {};
    Loading loading(question_, factors_, asked_);
    std::string error;
    for (const Level& level : std::exchange(out_.levels, {})) {
      const auto scenario = loading.load(level);
      if (scenario) {
        out_.levels = {level};
        return {};
      }
      if (error.empty() || scenario.error().size() < error.size()) error = scenario.error();
    }
    return tl::unexpected(error);
  }

  Done complete_tuning() {
    if (!out_.is_tuned()) return {};
    out_.tuning.budget = question_.budget.value_or(kDefaultBudget);
    out_.tuning.combinations = tuning::combinations_of(space_of(factors_));
    const Done resolved = resolve_objectives(out_, factors_);
    return resolved ? resolved : refuse(resolved.error());
  }

  Done name_levels(const ScenarioText& text) {
    const Done added =
        question_.objectives.empty() ? add_levels(out_, factors_) : add_levels(out_, factors_, tuned_points());
    if (!added) return refuse(added.error());
    const ParsedScenario parsed(text);
    std::set<std::string> varied;
    for (const std::string& path : out_.paths)
      if (!varied.insert(parsed.declared_path(path)).second) return refuse(path + " is varied twice");
    if (factors_.empty() && !question_.variant.empty()) out_.levels.front().name = question_.variant;
    if (question_.baseline.empty()) return {};
    const auto baseline = find_level(out_, question_.baseline);
    if (!baseline) return refuse("baseline: " + baseline.error());
    out_.baseline = *baseline;
    return {};
  }

  Done read_measures(const ScenarioText& text, const Scenario& scenario) {
    const auto is_measured = [&](const ObjectiveText& one) { return !is_cost(one.text, out_.paths); };
    const auto is_of_invariants = [](const ConditionText& one) { return !one.invariants.empty(); };
    const bool asks_nothing = question_.measures.empty() && std::ranges::all_of(question_.target, is_of_invariants) &&
                              std::ranges::none_of(question_.objectives, is_measured);
    const auto texts = asks_nothing ? own_measures(text) : question_.measures;
    if (!texts) return tl::unexpected(texts.error());
    for (const std::string& one : *texts) {
      auto measure = read_measure(one);
      if (!measure) return refuse(measure.error());
      measure->is_default = asks_nothing;
      asked_.push_back(*std::move(measure));
    }
    if (const Done added = add_objectives(out_, question_, asked_); !added) return refuse(added.error());
    out_.target = add_target_measures(question_.target, asked_);
    for (const std::string& one : question_.histograms)
      if (const Done added = add_histogram(asked_, one); !added) return refuse("histogram: " + added.error());
    if (asked_.empty()) asked_ = default_measures(scenario);
    return {};
  }

  Done plan_series() {
    if (question_.every.empty() && std::ranges::none_of(asked_, [](const auto& one) { return one.every.has_value(); }))
      return {};
    SeriesOptions options;
    if (!question_.every.empty()) {
      const auto every = read_window_length(question_.every);
      if (!every) return refuse(every.error());
      options.every = *every;
    }
    const bool may_vary = std::ranges::any_of(
        out_.paths, [](const std::string& path) { return path == "run_for" || path == kVariant || path == kScenario; });
    Loading loading(question_, factors_, asked_);
    std::vector<Expectation> figures;
    for (const Level& level : std::span(out_.levels).first(may_vary ? out_.levels.size() : 1)) {
      auto scenario = loading.load(level);
      if (!scenario) return tl::unexpected(scenario.error());
      options.run_for = std::max(options.run_for, scenario->run_for);
      if (figures.empty()) figures = std::move(scenario->result.figures);
    }
    const Done added = add_series(out_, asked_, figures, options);
    return added ? added : refuse(added.error());
  }

  Done load_levels() {
    if (const Done allowed = check_totals(out_.levels.size(), out_.seeds.count(), asked_.size()); !allowed)
      return refuse(allowed.error());
    // Unless something can change the number of nodes, the first level tells the total.
    const bool is_uniform = std::ranges::none_of(out_.paths, [](const std::string& path) {
      return path == kVariant || path == kScenario || path.ends_with(".count") ||
             (path.starts_with("system") && std::ranges::count(path, '.') < 2);
    });
    Loading loading(question_, factors_, asked_);
    std::uint64_t nodes = 0;
    InputRecorder recorder;
    for (Level& level : out_.levels) {
      auto scenario = loading.load(level);
      if (!scenario) return tl::unexpected(scenario.error());
      level.scenario = *std::move(scenario);
      const std::size_t count = level.scenario.placements.size();
      nodes = is_uniform ? count * out_.levels.size() : nodes + count;
      if (const Done allowed = check_total_nodes(nodes); !allowed) return refuse(allowed.error());
      auto inputs = recorder.take();
      if (!inputs) return refuse(inputs.error());
      level.inputs = *std::move(inputs);
    }
    out_.measures = measures_of(asked_, out_.levels.front().scenario.result.figures);
    return {};
  }

  Done read_published_values() {
    for (const PublishedText& one : question_.published) {
      auto published = read_published(one, out_);
      if (!published) return tl::unexpected(fmt::format("{}: error: {}\n", one.place, published.error()));
      out_.published.push_back(*std::move(published));
    }
    return {};
  }

  void add_notes(const Scenario& scenario) {
    const bool has_variant =
        std::ranges::any_of(out_.levels, [](const Level& level) { return !level.scenario.variant.empty(); });
    if (!scenario.variants.empty() && !has_variant && question_.file.empty()) {
      std::vector<std::string_view> ids;
      ids.reserve(scenario.variants.size());
      for (const Variant& variant : scenario.variants) ids.push_back(variant.id);
      out_.notes.push_back(
          fmt::format("no variant of the scenario is applied; to run them, add --vary variant={} or "
                      "choose one with --variant",
                      fmt::join(ids, ",")));
    }
    if (out_.is_judged && !question_.is_judged)
      out_.notes.emplace_back("`judged: false` does not apply, because a target or an objective needs the checks");
    if (out_.seeds.count() == 1 && out_.seeds[0] > 1)
      out_.notes.push_back(fmt::format("{0} is a single seed; for {0} seeds, write 1..{0}", out_.seeds[0]));
  }

  const Question& question_;
  std::vector<Factor> factors_;
  std::vector<AskedMeasure> asked_;
  Experiment out_;
};

}  // namespace

std::string scenario_beside(const std::string& directory, const std::string& scenario) {
  const std::filesystem::path path = std::filesystem::path(directory) / scenario;
  std::error_code error;
  return !directory.empty() && std::filesystem::is_regular_file(path, error) ? path.lexically_normal().string()
                                                                             : scenario;
}

std::string with_range_spelled(const Question& question, const std::string& path, std::string_view item) {
  const std::optional<std::string> spelled = dotted_range_in_words(item);
  if (!spelled || question.scenario.empty() || path == kScenario || path == kVariant) return std::string(item);
  const auto text = text_of(question, question.scenario);
  if (!text) return std::string(item);
  const ParsedScenario parsed(*text);
  const auto errors_of = [&](const LoadOptions& options) {
    const auto scenario = parsed.load(options);
    return scenario ? Diagnostics() : scenario.error();
  };
  LoadOptions options{question.variant, question.set};
  options.overrides.emplace_back(path, item);
  return has_several_values(errors_of, options, question.set.size()) ? *spelled : std::string(item);
}

tl::expected<Factor, std::string> read_factor(std::string_view text, const Question& question) {
  const std::size_t equals = find_unquoted(text, "=");
  if (equals == std::string_view::npos || equals == 0 || equals + 1 == text.size())
    return tl::unexpected(
        fmt::format("expected PATH=VALUE,VALUE such as system.server.count=3,5,7, found {}", in_quotes(text)));
  const auto labelled = read_labelled_path(text.substr(0, equals));
  if (!labelled) return tl::unexpected(labelled.error());
  Factor factor{.paths = {labelled->path}, .rows = {}, .name = labelled->name, .unit = labelled->unit};
  std::vector<std::string> values;
  for (const std::string_view item : split_values(text.substr(equals + 1)))
    if (const auto added = append_values(values, with_range_spelled(question, factor.paths.front(), item)); !added)
      return tl::unexpected(added.error());
  factor.rows.reserve(values.size());
  for (std::string& value : values) factor.rows.push_back({std::move(value)});
  return factor;
}

tl::expected<std::vector<Factor>, std::string> varied_factors(const Question& question) {
  const auto text = text_of(question, question.scenario);
  if (!text) return tl::unexpected(text.error());
  const auto scenario = load_scenario_text(*text);
  if (!scenario) return tl::unexpected(scenario.error().str());
  return factors_of(question, *scenario);
}

tl::expected<Experiment, std::string> plan(const Question& question) { return Planner(question).run(); }

}  // namespace orrery::experiment
