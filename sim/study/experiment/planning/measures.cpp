#include "study/experiment/planning/measures.h"

#include <algorithm>
#include <set>
#include <span>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/core/value_text.h"
#include "base/text/quoted.h"
#include "patterns/registry.h"
#include "scenario/expectations/measure_words.h"

namespace orrery::experiment {

namespace {

// Removes the word and what follows it, and returns the latter.
std::optional<std::string> take_clause(std::string& text, std::string_view word) {
  const std::size_t at = find_unquoted(text, word);
  if (at == std::string::npos) return std::nullopt;
  std::string clause = text.substr(at + word.size());
  text.resize(at);
  return clause;
}

std::size_t figure_count(const AskedMeasure& measure) {
  return find_quotient_word(measure.text) == std::string::npos ? 1 : 2;
}

std::string joined_request(std::span<const Expectation> figures) {
  return figures.size() == 1
             ? figure_request(figures[0])
             : fmt::format("{}{}{}", figure_request(figures[0]), kQuotientWord, figure_request(figures[1]));
}

std::string window_request(std::span<const Expectation> figures, const TimeSeries::Window& window) {
  std::vector<Expectation> narrowed(figures.begin(), figures.end());
  for (Expectation& figure : narrowed)
    figure.during = WindowExpression{{{}, false, window.begin}, {{}, false, window.end}};
  return joined_request(narrowed);
}

// Empty if the figures can have a time series. The time of a fault may depend on the seed, but the windows do not.
std::string series_obstacle(const AskedMeasure& measure, std::span<const Expectation> figures) {
  if (std::ranges::any_of(figures, [](const Expectation& figure) { return find_metric(figure.subject)->is_final; }))
    return fmt::format("{} is measured at the end of the run and cannot be plotted over time", measure.text);
  if (measure.is_default) return {};
  const std::optional<WindowExpression>& period = figures.front().during;
  if (period != figures.back().during)
    return fmt::format("{} cannot be plotted over time, because its two parts have different periods", measure.text);
  if (period && !(period->begin.fault.empty() && period->end.fault.empty()))
    return fmt::format("{} cannot be plotted over time, because its period names a fault; write it with fixed times",
                       measure.text);
  return {};
}

TimeSeries::Window series_span(const AskedMeasure& measure, const Expectation& figure, Duration run_for) {
  if (measure.is_default || !figure.during) return {Duration(), run_for};
  return {figure.during->begin.offset, std::min(figure.during->end.offset, run_for)};
}

}  // namespace

tl::expected<Duration, std::string> read_window_length(const std::string& text) {
  const auto length = read_duration(text);
  if (length && *length > Duration()) return *length;
  return tl::unexpected(fmt::format("every: expected a positive duration such as 500ms, found {}", in_quotes(text)));
}

tl::expected<AskedMeasure, std::string> read_measure(std::string text) {
  AskedMeasure measure;
  measure.name = take_clause(text, " as ").value_or("");
  if (const auto every = take_clause(text, " every ")) {
    const auto length = read_window_length(*every);
    if (!length) return tl::unexpected(length.error());
    measure.every = *length;
  }
  // Only the name of an operation can have braces.
  if (text.find_first_of("{}") < text.find(" of ") || find_closing_brace("{" + text + "}", 0) != text.size() + 1)
    return tl::unexpected(fmt::format("a measure is written without braces, found {}", in_quotes(text)));
  if (std::min(find_unquoted(text, " <= "), find_unquoted(text, " >= ")) != std::string::npos)
    return tl::unexpected(
        fmt::format("a measure has no bound, found {}; write a condition as a --target of `orrery "
                    "batch`, or under `expect` in the scenario",
                    in_quotes(text)));
  measure.text = std::move(text);
  return measure;
}

tl::expected<void, std::string> add_histogram(std::vector<AskedMeasure>& asked, std::string text) {
  const std::string name = take_clause(text, " as ").value_or("");
  const MeasureWords words = split_measure(text);
  const Metric* metric = find_metric(words.metric_name());
  if (metric == nullptr || words.statistic || words.variant || find_quotient_word(text) != std::string::npos ||
      find_unquoted(text, " every ") != std::string::npos)
    return tl::unexpected(fmt::format(
        "expected METRIC [of GROUP] [during A..B] [as NAME], such as 'latency of client', found {}", in_quotes(text)));
  if (metric->form != MetricForm::histogram)
    return tl::unexpected(words.metric_name() +
                          " is a single value; choose a metric with many samples, such as latency");
  const std::string prefix(kHistogramPrefix);
  auto measure = std::ranges::find_if(asked, [&](const auto& one) { return is_same_measure(one.text, prefix + text); });
  if (measure == asked.end())
    measure = asked.insert(measure, AskedMeasure{prefix + text, name.empty() ? name : prefix + name});
  if (!measure->histogram_label.empty()) return tl::unexpected(fmt::format("{} is given twice", in_quotes(text)));
  measure->histogram_label = name.empty() ? text : name;
  return {};
}

std::string figure_request(const Expectation& figure) {
  std::string text = figure.subject;
  if (!figure.statistic.empty()) text = fmt::format("{} {}", figure.statistic, text);
  if (figure.of) text += " of " + figure.of->text();
  if (figure.during) text += fmt::format(" during {}..{}", figure.during->begin.text(), figure.during->end.text());
  return text;
}

std::vector<std::string> figure_requests(const std::vector<AskedMeasure>& measures) {
  std::vector<std::string> requests;
  for (const AskedMeasure& measure : measures) {
    const std::size_t per = find_quotient_word(measure.text);
    requests.push_back(measure.text.substr(0, per));
    if (per != std::string::npos) requests.push_back(measure.text.substr(per + kQuotientWord.size()));
  }
  return requests;
}

std::string origin_of(const Diagnostic& diagnostic, const std::vector<AskedMeasure>& measures) {
  for (const AskedMeasure& measure : measures)
    if (diagnostic.file == "--measure" && std::ranges::count(figure_requests({measure}), diagnostic.source_line) > 0)
      return measure.origin;
  return {};
}

std::vector<Measure> measures_of(const std::vector<AskedMeasure>& asked, const std::vector<Expectation>& figures) {
  std::vector<Measure> measures;
  measures.reserve(asked.size());
  std::size_t next = 0;
  for (const AskedMeasure& one : asked) {
    const auto own = std::span(figures).subspan(next, figure_count(one));
    next += own.size();
    const std::string text = joined_request(own);
    measures.push_back({text, own.size() == 1 ? find_metric(own[0].subject)->unit : MetricUnit::ratio, own.size() == 2,
                        one.name.empty() ? measure_in_words(text) : one.name, one.name, one.histogram_label});
  }
  return measures;
}

tl::expected<void, std::string> add_series(Experiment& experiment, std::vector<AskedMeasure>& asked,
                                           const std::vector<Expectation>& figures, const SeriesOptions& options) {
  const std::size_t scalars = asked.size();
  std::set<std::string> added;  // measures that differ only in `during` can have the same series
  for (std::size_t measure = 0, next = 0; measure < scalars; ++measure) {
    const AskedMeasure one = asked[measure];
    const auto own = std::span(figures).subspan(next, figure_count(one));
    next += own.size();
    const std::optional<Duration> every = one.every ? one.every : options.every;
    if (!every) continue;
    if (std::string why = series_obstacle(one, own); !why.empty()) {
      if (one.every || scalars == 1) return tl::unexpected(why);
      experiment.notes.push_back(std::move(why));
      continue;
    }
    const TimeSeries::Window span = series_span(one, own[0], options.run_for);
    const std::int64_t count = (span.end - span.begin).nanoseconds() / every->nanoseconds();
    if (count < 2 || count > kMaxWindows)
      return tl::unexpected(fmt::format("every {} divides {}..{} into {} windows; a time series needs 2 to {}",
                                        duration_text(*every), duration_text(span.begin), duration_text(span.end),
                                        std::max<std::int64_t>(count, 0), kMaxWindows));
    if (!added.insert(window_request(own, span) + duration_text(*every)).second) continue;
    TimeSeries& series = experiment.series.emplace_back(TimeSeries{measure, asked.size()});
    for (Duration begin = span.begin; std::ssize(series.windows) < count; begin = begin + *every)
      asked.push_back({window_request(own, series.windows.emplace_back(TimeSeries::Window{begin, begin + *every}))});
    if (const Duration end = series.windows.back().end; end < span.end)
      experiment.notes.push_back(fmt::format("the time series of {} ends at {}, because the rest is shorter than {}",
                                             one.text, duration_text(end), duration_text(*every)));
  }
  return {};
}

tl::expected<double, std::string> read_measured_value(MetricUnit unit, const std::string& text) {
  const auto as_double = [](auto figure) { return static_cast<double>(figure); };
  const auto read = [&]() -> Read<double> {
    switch (unit) {
      case MetricUnit::duration:
        return read_duration(text).map([](Duration duration) { return static_cast<double>(duration.nanoseconds()); });
      case MetricUnit::memory: return read_memory(text).map(as_double);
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

const Metric* metric_of(const Measure& measure) {
  const std::string_view text = measure.text;
  return find_metric(split_measure(text.substr(0, find_quotient_word(text))).metric_name());
}

bool omits_failures(const Measure& measure) {
  return std::ranges::any_of(figure_requests({{measure.text}}), [](const std::string& figure) {
    const Metric* metric = find_metric(split_measure(figure).metric_name());
    return metric != nullptr && metric->omits_failures;
  });
}

std::string measure_in_words(std::string measure) {
  return fmt::to_string(fmt::join(split_unquoted(measure, "_"), " "));
}

}  // namespace orrery::experiment
