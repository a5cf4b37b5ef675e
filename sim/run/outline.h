// What the end of a run tells of its figures, chosen here and nowhere else: those of a sentence, and the metrics that
// the scenario is about.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "engine/faults/fault_times.h"
#include "run/fault_names.h"
#include "run/metrics.h"
#include "run/result.h"
#include "scenario/scenario.h"

namespace orrery {

struct Outline {
  // The scenario's own, or one made of what it expects; without texts where it expects nothing of a metric.
  Sentence sentence;
  std::vector<Expectation> topics;  // metrics, each once, those of the sentence first; their windows count for nothing
  FaultNames faults = {};
  std::vector<std::size_t> histograms = {};  // positions of the sentence's figures whose buckets the result keeps
  std::vector<std::size_t> bounded = {};     // positions of those that a target may judge
};

// A figure for prose, in about two digits. A percentage is never rounded to 0% or 100%.
std::string spoken_figure(MetricUnit unit, double figure);

// Of variants that are run together, or of one scenario alone.
Outline outline_of(std::span<const Scenario> scenarios);

// Whether it has more than figures and punctuation.
bool has_words(const Sentence& sentence);
// The findings in a sentence or two, if they tell this run better than the scenario's `result` does; otherwise empty.
std::string findings_instead_of(const Sentence& written, const RunResult& result);

// The sentence with its figures, without a newline. A figure of no variant in particular is told of each. Where one was
// not measured the sentence says that instead.
// The text has the figures only, and none of the claims, if a run was changed or cut short, if a check did not hold, or if
// a fault that the sentence does not cover did harm.
// `other_checks_held` covers what `results` cannot show: comparisons between variants, and other seeds.
std::string sentence_text(const Sentence& written, std::span<const RunResult> results, bool other_checks_held = true,
                          const FaultNames& faults = {});

// A sentence about several variants, of runs that were made one at a time. Empty where one of them is missing.
std::string joined_sentence_text(const Sentence& sentence, std::span<const RunResult> alone);

// What an outline asks of one run.
class OutlineQueries {
 public:
  OutlineQueries(const Scenario& scenario, const Outline& outline, const FaultTimes& times);

  const std::vector<MetricQuery>& queries() const { return queries_; }
  // Fills in `told` and `topics`. `metrics` was made with the queries from its position `first_query` on.
  void report(RunResult& result, const Metrics& metrics, std::size_t first_query) const;

 private:
  // A question and, of a figure of another variant, none.
  struct Asked {
    MetricFinding what;
    std::optional<std::size_t> query;
    bool keeps_buckets = false;
  };
  Asked ask(const Scenario& scenario, const Expectation& figure, const Window& window);

  std::vector<MetricQuery> queries_;
  std::vector<Asked> told_;
  struct AskedPhase {
    PhaseFinding phase;
    std::vector<Asked> topics;
  };
  std::vector<AskedPhase> phases_;
};

}  // namespace orrery
