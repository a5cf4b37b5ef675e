// A run's result in the terminal: findings, the scenario's sentence, a table of figures, and the expectations.
#pragma once

#include <set>
#include <span>
#include <string>
#include <string_view>

#include "run/checks.h"
#include "run/outline.h"
#include "run/result.h"
#include "run/terminal.h"
#include "run/text_table.h"

namespace orrery {

// Figures and expectations are left out to keep a result within this length. Findings come on top.
inline constexpr std::size_t kEndLines = 30;

// Also true if it expects only that all invariants hold, and the system has none.
bool expects_nothing(const RunResult& result);

// The first few notable findings, or else all, after an empty line. Empty if there is none.
std::string findings_block(std::span<const RunResult> results, bool lists_all, const Paint& paint, const Page& page);

// The lowest success rate among the client groups of some runs.
class LowestSuccess {
 public:
  void add(const RunResult& result);
  // "; success rate 11.02% (user)". Empty if no operation has completed.
  std::string clause() const;

 private:
  std::size_t count_ = 0;
  MetricFinding lowest_;
};

// The verdict of runs in which nothing failed or stayed undecided: "all held", or what was not tested.
std::string held_text(std::span<const RunResult> results);

// The lines that tell how to accept the harms that have failed some runs; empty if there are none.
std::string accept_text(const HarmNames& harms, const Paint& paint, const Page& page);

// Of one run, or of variants that were run together; `comparisons` is what was expected between them. Begins with an
// empty line and ends with a newline.
std::string end_text(const Outline& outline, std::span<const RunResult> results,
                     std::span<const ExpectationFinding> comparisons, const Paint& paint, const Page& page);

// The verdict and the fingerprint, below all that did not hold.
std::string short_end_text(std::span<const RunResult> results, std::span<const ExpectationFinding> comparisons,
                           const Paint& paint, const Page& page);

// The same without layout: the verdict of the whole, then each check with its figure, the failed ones first.
std::vector<Finding> findings_of(std::span<const RunResult> results, std::span<const ExpectationFinding> comparisons);

// The topics of the results, variants beside one another, by phase; of the metrics as many as fit into `lines_max`.
// `more` is as for variants_text(), and always shown.
std::string topics_text(std::span<const RunResult> results, std::size_t lines_max, const Page& page,
                        const TableRows& more = {});

// A line for each limit of a preset that one of the runs depends on.
std::string unmodelled_text(std::span<const RunResult> results, const Page& page);
// What the warm-ups of some runs exclude; empty if they have none. unmodelled_text() begins with it.
std::string warm_up_text(const std::set<Duration>& lengths);

}  // namespace orrery
