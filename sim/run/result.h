// What is left of a run when it is over, and its form in JSON.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include <nlohmann/json_fwd.hpp>
#include <tl/expected.hpp>

#include "parts/kit/histogram.h"
#include "parts/kit/program_report.h"
#include "parts/metrics/data_report.h"
#include "run/expectations.h"
#include "run/findings/finding.h"
#include "run/story.h"

namespace orrery {

struct MetricFinding {
  std::string name;              // of core/metric_table.h
  std::string statistic;         // of a histogram; otherwise empty
  std::string of;                // a group; empty: the whole system
  std::optional<double> figure;  // in the metric's base unit; nothing where nothing was measured
  double left_out = 0;           // as Metrics::left_out
  std::vector<HistogramBucket> buckets = {};  // only if Outline::histograms asks for them
  std::optional<FigureRange> range = {};      // only if Outline::bounded asks for it
  std::optional<FigureRange> range_with_failures = {};  // likewise, and only if the metric `omits_failures`
};

// The result of a RunMeasure. Values are in the base unit, and infinite for "never".
struct MeasureFinding {
  struct Point {
    Duration begin, end;
    std::optional<double> value;
  };
  std::string text, label;
  MetricUnit unit = MetricUnit::count;
  std::optional<double> value = {};
  double left_out = 0;  // as Metrics::left_out
  std::vector<Point> series = {};
};

// A stretch of the run between the beginnings and ends of its faults.
struct PhaseFinding {
  std::string name;  // "before", the faults in force, "after"
  Instant begin, end;
  std::vector<MetricFinding> metrics;  // the same of every phase
  std::string label = {};              // printed instead of the name; set by FaultNames, and not stored

  const std::string& heading() const { return label.empty() ? name : label; }
};

// A breaker that left closed, until it closed again.
struct BreakerFinding {
  std::string node;
  std::string on;  // a group or, of its own breaker, an endpoint; empty where several groups share it
  Instant opened;
  std::string why;                // "the failure rate, 62%, reached the threshold, 50%", "by order"; empty: unknown
  std::optional<Instant> closed;  // or let all through by order; nothing: not in this run, or its node crashed
  std::int64_t probings = 0;      // how often it was half-open
};

// Which groups and links are at the limit of their capacity.
struct LoadFinding {
  std::string busiest;  // of the groups with workers; empty if there is none
  double utilisation = 0;
  std::vector<std::pair<std::string, double>> growing = {};  // queues: the group, and by how many per second
  std::string link = {};  // the busiest; empty unless it is more of a bottleneck than `busiest`
  double link_utilisation = 0;
  bool is_of_cpu = false;  // `utilisation` is that of the CPU of `busiest`, and not that of its workers
};

// What a fault met in all its strikes.
struct FaultFinding {
  std::string id, verb;
  std::int64_t met = 0;  // what it counts is FaultVerb::meets
  bool is_drawn = false;  // by the nemesis
};

// A fault or a nemesis that never struck, or that met nothing. The run says nothing about surviving it.
struct UntestedFault {
  std::string id;
  std::string text;  // "it met nothing, because it blocked no message"
  bool is_optional = false;
};

// Damage, or an outage that makes the run red. Violations are in RunResult::invariants instead.
struct RunHarm {
  enum class Status : std::uint8_t {
    unaccepted,
    accepted,  // by `accept`, or by an expectation that held
    bounded,   // a bound on it did not hold, and so decides the verdict
  };
  HarmName name;
  std::string metric;  // that counts it
  double amount = 0;   // in its base unit
  std::string text;    // "db lost 44 writes"
  Status status = Status::unaccepted;
  // The first case, if it is known.
  std::string example = {};
  Instant time = {};
  RecordId record = {};
};

struct RunResult {
  std::string scenario;  // "leader-election/leader-crash"
  std::string title;
  std::string variant;  // empty where there are none
  std::uint64_t seed = 0;
  std::vector<std::pair<std::string, std::string>> overrides;
  Instant end;  // when the run ended; before `planned_end` where it was cut short
  Instant planned_end;
  std::uint64_t records = 0;
  std::string fingerprint;
  std::string run_file_error;  // why its run file does not hold all of it; empty: it does, or none was asked for

  std::vector<MetricFinding> metrics;
  std::vector<PhaseFinding> phases;      // of a scenario with services; empty where its faults cut it into none
  std::vector<BreakerFinding> breakers;  // in the order in which they opened
  // What an outline (run/outline.h) asked for: the figures of its sentence, by position, and its topics.
  std::vector<MetricFinding> told;
  std::vector<PhaseFinding> topics;  // by phase; the whole run where it has none
  std::vector<ExpectationFinding> expectations;
  std::vector<ComparedFigure> compared;  // to be held against those of other variants
  std::vector<InvariantFinding> invariants;
  DataReport data;
  LoadFinding load;
  std::vector<StoryLine> story;  // the first lines of it; see kStoryLimit

  std::vector<RunFinding> findings = {};  // see RunDetail; the most severe first, and minor ones last

  std::vector<std::string> unmodelled = {};  // the limits of its presets that the run depends on
  std::vector<ProgramUse> programs = {};
  std::optional<ProgramFailure> program_failure = {};  // also in `invariants`, as kProgramInvariant
  Duration warm_up = {};
  std::vector<MeasureFinding> measures = {};  // of Scenario::measures
  std::vector<FaultFinding> faults = {};      // those that were due before the run ended
  // These are the same at every RunDetail.
  std::vector<UntestedFault> untested = {};
  std::vector<RunHarm> harms = {};
  std::vector<HarmName> accepted = {};  // as Scenario::accepted
  bool is_stage = false;                // as Scenario::is_stage
};

// Lines of the story that a result keeps.
inline constexpr std::size_t kStoryLimit = 200;

// The only judge of a run. It combines the checks of run/checks.h.
Verdict verdict_of(const RunResult& result);

// Keys in a fixed order; times in nanoseconds, figures in their base units.
nlohmann::ordered_json to_json(const RunResult& result);
nlohmann::ordered_json to_json(const ExpectationFinding& found);
// The error says what is missing or of the wrong type.
tl::expected<RunResult, std::string> result_from_json(const nlohmann::ordered_json& json);

}  // namespace orrery
