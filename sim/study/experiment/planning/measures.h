// From the measures that a user writes to the figures that a scenario is asked for.
#pragma once

#include <string>
#include <vector>

#include <tl/expected.hpp>

#include "study/experiment/experiment.h"

namespace orrery::experiment {

inline constexpr std::int64_t kMaxWindows = 1000;  // of one time series

// "FIGURE [per FIGURE] [every DURATION] [as NAME]"
struct AskedMeasure {
  std::string text;       // without the last two parts
  std::string name = {};  // may be empty
  std::optional<Duration> every = {};
  std::string histogram_label = {};
  std::string origin = {};  // for messages, if it is not --measure: another option, or FILE:LINE:COLUMN
  bool is_default = false;  // the user did not write it, so its time series covers the whole run
};
// The error is a phrase.
tl::expected<AskedMeasure, std::string> read_measure(std::string text);
// Reads "METRIC [of GROUP] [during A..B] [as NAME]", and marks or appends the measure that the histogram belongs to.
tl::expected<void, std::string> add_histogram(std::vector<AskedMeasure>& asked, std::string text);
tl::expected<Duration, std::string> read_window_length(const std::string& text);

// A figure as a sentence asks for it, without its variant.
std::string figure_request(const Expectation& figure);
// For ParsedScenario::ask_for(): a quotient needs two figures.
std::vector<std::string> figure_requests(const std::vector<AskedMeasure>& measures);
// The origin of the measure that a diagnostic of --measure points into; empty if that option is the origin.
std::string origin_of(const Diagnostic& diagnostic, const std::vector<AskedMeasure>& measures);
// `figures` are those of a scenario that was asked for figure_requests(asked).
std::vector<Measure> measures_of(const std::vector<AskedMeasure>& asked, const std::vector<Expectation>& figures);

struct SeriesOptions {
  std::optional<Duration> every = {};  // for the measures that have none of their own
  Duration run_for = {};               // of the longest level
};
// Appends a measure for each window to `asked`, and adds the time series and notes to the experiment. `figures` as for
// measures_of(). The error is a phrase.
tl::expected<void, std::string> add_series(Experiment& experiment, std::vector<AskedMeasure>& asked,
                                           const std::vector<Expectation>& figures, const SeriesOptions& options);

// A value such as 200ms or 99%, in its base unit. The error is a phrase.
tl::expected<double, std::string> read_measured_value(MetricUnit unit, const std::string& text);

// Of a quotient, the numerator's. Null if stored results name a metric that this version lacks.
const Metric* metric_of(const Measure& measure);

// Whether it, or either part of a quotient, times only the successful requests.
bool omits_failures(const Measure& measure);

// "leaderless time of server"
std::string measure_in_words(std::string measure);

}  // namespace orrery::experiment
