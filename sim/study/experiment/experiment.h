// An experiment: a scenario at several levels (other settings, another variant), each run at the same seeds, and the
// figures that are measured of every run. Levels share their seeds, so that what differs between two of them is told
// run by run: the same draws, and one setting that is another.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "parts/kit/histogram.h"
#include "parts/kit/metric.h"
#include "run/verdict.h"
#include "scenario/scenario.h"
#include "study/experiment/inputs.h"
#include "study/experiment/seeds.h"
#include "study/experiment/tuning/tuning.h"

namespace orrery::experiment {

// Stored name of the only level of an experiment that varies nothing. Result files and `rerun --level` use it.
inline constexpr std::string_view kDefaultLevel = "as it stands";

struct Level {
  std::string name;                 // "150ms..300ms": what tells it from the others
  std::vector<std::string> values;  // of Experiment::paths, in their order
  Scenario scenario;                // with all of them set; its sentence asks for the measures
  std::vector<InputFile> inputs = {};  // the files that the scenario reads

  std::string label() const { return name == kDefaultLevel ? "default" : name; }
};

// The histogram of "latency of client" belongs to the measure "p99 latency of client".
inline constexpr std::string_view kHistogramPrefix = "p99 ";

struct Measure {
  std::string text;  // "p99 latency of client during 3s..10s"; "requests of database per operations of user"
  MetricUnit unit = MetricUnit::count;
  bool is_quotient = false;  // of two figures that the scenario's sentence asks for, one after the other
  std::string name;          // for people: "time without a leader"; where it has none, its text
  std::string given_name = {};       // after `as`; may be empty
  std::string histogram_label = {};  // the histogram's name, or else its text; empty if runs keep no histogram

  const std::string& label() const { return given_name.empty() ? text : given_name; }
  bool has_histogram() const { return !histogram_label.empty(); }
};

// A measure over time. Each window is an ordinary measure: Experiment::measures[first + i] covers windows[i].
struct TimeSeries {
  struct Window {
    Duration begin, end;  // from the start of the run
  };
  std::size_t measure = 0;  // the same metric over all windows together
  std::size_t first = 0;
  std::vector<Window> windows = {};
};

// One dimension of the grid of levels. The levels are all combinations, with the last factor changing fastest.
struct Dimension {
  std::string path, name;           // "system.server.count", "count"
  std::vector<std::string> values;  // of that path
  bool is_named = false;            // the user has chosen the name
  std::string unit = {};            // the user's unit for the axis; may be empty
};

// A figure that was published, for one level.
struct Published {
  enum class Relation : std::uint8_t { equal, at_most, at_least };
  std::size_t level = 0, measure = 0;
  std::string statistic;  // of the figures of all runs: a name of base/core/statistic.h
  double value = 0;       // in the measure's base unit, as the tolerance
  double tolerance = 0;
  std::string because;  // why ours is further away, where it is
  Relation relation = Relation::equal;
  std::optional<std::size_t> baseline = {};  // if set, `value` is a multiple of the same statistic at this level

  bool is_point() const { return relation == Relation::equal && !baseline; }
};
std::string_view relation_prefix(Published::Relation relation);  // "", "at most " or "at least "

inline constexpr std::string_view kAllInvariants = "all";

// A bound on the mean of a measure, in its base unit, or the demand that no run violates some invariants.
struct Condition {
  std::size_t measure = 0;  // this and the bounds are unused with `invariants`
  std::optional<double> at_least = {}, at_most = {};
  std::string invariants = {};   // a name or kAllInvariants
  bool counts_failures = false;  // as too slow; only for a latency without `for successes`

  bool is_of_invariants() const { return !invariants.empty(); }
};

struct Experiment {
  std::string name;  // of the folder of its results
  std::string title;
  std::string story;               // may be empty
  std::vector<std::string> paths;  // what is varied: settings, `variant`, `scenario`
  std::vector<Level> levels;       // at least one
  std::vector<Measure> measures;   // at least one; the windows of time series come last
  Seeds seeds;
  // Fewer seeds will do once the interval of every mean of the first measure is within this share of it.
  std::optional<double> precision;
  bool is_judged = true;  // held to what the scenario expects
  std::string source;     // of what was published
  std::vector<Published> published;
  std::size_t baseline = 0;  // the level that the tables compare the others with
  std::vector<Dimension> factors = {};
  std::vector<TimeSeries> series = {};
  std::vector<std::string> notes = {};  // what the user may not expect about this plan, one line each
  std::vector<Condition> target = {};
  std::string find = {};                // "largest" or "smallest" if a search has chosen the levels
  std::size_t searched = 0;             // the factor whose values that search has chosen
  std::string recorded_by = {};         // of reopened results: the version of Orrery that made their runs
  Tuning tuning = {};

  bool is_tuned() const { return !tuning.objectives.empty(); }
  // Number of measures that are not windows of a time series.
  std::size_t scalar_measures() const { return series.empty() ? measures.size() : series.front().first; }
};

// What qualifies the figures of a run. Each HarmCount (run/harm_tally.h) is one too.
struct Diagnosis {
  static constexpr std::string_view kUtilisation = "utilization";  // of the busiest group, which is the subject
  static constexpr std::string_view kLinkUtilisation = "link_utilization";  // of a link that is the bottleneck
  static constexpr std::string_view kCpuUtilisation = "cpu_utilization";  // of the busiest group, if its CPU limits it
  static constexpr std::string_view kQueueGrowth = "queue_growth";  // of a group, per second
  static constexpr std::string_view kLeftOut = "left_out";          // the share of failed requests that a measure omits
  static constexpr std::string_view kUnmodelled = "unmodelled";     // the subject is a limit of a preset
  static constexpr std::string_view kViolations = "violations";     // the subject is an invariant
  // What the unanswered requests could add to a measure, at least and at most. The first can be negative.
  static constexpr std::string_view kUnansweredLow = "unanswered_low", kUnansweredHigh = "unanswered_high";
  // The same if each failed request also counts as too slow. Both can be infinite.
  static constexpr std::string_view kFailuresLow = "with_failures_low", kFailuresHigh = "with_failures_high";
  // The subject of these is a HarmName.
  static constexpr std::string_view kUnaccepted = "unaccepted", kAccepted = "accepted";
  // A run with an outage depends on the target. The subject is allowance_text() of the batch that judged it.
  static constexpr std::string_view kAllowance = "allowance";
  // If the target allows an outage: the value of `accept` that gives a single run the same verdict.
  static constexpr std::string_view kEquivalentAccept = "equivalent_accept";
  std::string kind, subject;
  double value = 0;
  std::uint64_t seed = 0;  // set when it is read from a store
};

// One run: a level at a seed.
struct Trial {
  // The first four are the verdicts of a run that came to its end.
  enum class Outcome : std::uint8_t {
    held,
    failed,
    undecided,
    unchecked,
    refused,  // a mistake of the scenario's that only this run could see, such as a fault that hits nothing
    stopped,  // it took more time or memory than it was given
    died,     // a bug in Orrery
  };
  std::size_t level = 0;
  std::uint64_t seed = 0;
  Outcome outcome = Outcome::held;
  std::string why;          // what did not hold, or how it broke off; one line
  std::string fingerprint;  // empty where the run broke off
  std::uint64_t records = 0;
  std::vector<std::optional<double>> figures;  // of the measures, in base units; nothing where nothing was measured
  std::vector<Diagnosis> diagnoses = {};
  std::map<std::size_t, std::vector<HistogramBucket>> histograms = {};  // by measure
};
std::string_view outcome_text(Trial::Outcome outcome);
constexpr bool has_ended(Trial::Outcome outcome) { return outcome <= Trial::Outcome::unchecked; }
// An aborted run is undecided.
Verdict outcome_verdict(Trial::Outcome outcome);
// Why a run was aborted, from the error that it printed: one clause, without a place in a file.
std::string abort_reason(std::string_view error);

}  // namespace orrery::experiment
