// Tests the causes of a run's findings, and remedies for them, by repeating the run with one thing changed.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <tl/expected.hpp>

#include "run/findings/finding.h"
#include "run/outcome.h"
#include "scenario/editing/overrides.h"
#include "scenario/loader.h"
#include "study/explain/assumptions.h"
#include "study/explain/cell_states.h"
#include "study/trials/runner.h"

namespace orrery::explain {

struct Line {
  enum class Type : std::uint8_t { cause, how, helps, no_help, note };
  Type type = Type::note;
  std::string text;  // complete, with its figure: "the slowdown of psp. Without it: none"

  // Of the rerun that shows it, if there is one. The overrides follow those of the request, at the report's seed.
  Overrides overrides = {};
  std::string option = {};               // the same for a shell: "--set system.api.workers=96"
  std::optional<double> amount = {};     // in that run, in the finding's period; of slow requests, their p90
  std::vector<std::string> faults = {};  // of a cause: the ids of those removed, or "nemesis"
  std::vector<std::string> adds = {};    // of a remedy: each harm that it adds or worsens, in words; not in `text`
};
inline constexpr std::string_view kLineLabels[] = {"cause", "how", "helps", "no help", "note"};

struct Explained {
  RunFinding finding;
  std::string text;  // "233 of 4,260 requests from web failed, from 11.4 s to 19.6 s"
  std::vector<Line> lines = {};
  std::optional<std::size_t> follows = {};  // the position of a more severe finding with the same cause
};

// How far a remedy holds beyond the user's fault, the best first.
enum class Holding : std::uint8_t {
  cures,
  reduces,
  narrows,   // the harm is back at another moment
  outlasts,  // the harm is back in a longer fault
  worsens,   // a longer or stronger fault, or more load, does more harm than without it
};
inline constexpr std::string_view kHoldingNames[] = {"cures", "reduces", "narrows", "outlasts", "worsens"};

// A pair of runs with a relative of the user's fault.
struct TestedRelative {
  std::string text;  // "with a pause of 8 s"
  std::uint64_t seed = 1;
  Overrides untreated = {}, treated = {};  // as in Line
  RunOutcome before = {}, after = {};
  bool recovers = true;  // with the remedy
};

// Up to three moves that improve the outcome of the whole system. It has met the family of the user's fault.
struct Remedy {
  std::string name;                     // "Circuit breaker and fallback"
  std::string detail;                   // "A timeout of 150 ms on eta → maps"
  std::string figures = {};             // "716 → 0 failed"
  double left = 0;                      // the share of that harm which remains, from 0 to 1
  std::string price = {};               // "9% of answers were degraded"; never empty
  std::string lesson = {};              // as in moves::Move; may be empty
  int seeds_helped = 0, seeds = 0;      // of the seeds that did not choose it
  std::vector<std::string> moves = {};  // their ids; "setting" for a single setting
  Overrides overrides = {};             // as in Line
  std::string option = {};
  RunOutcome before = {}, after = {};  // at the report's seed
  Holding holding = Holding::cures;
  std::string holds = {};  // the same as a sentence, with its evidence
  std::vector<TestedRelative> relatives = {};
};

// What a design suffers at several loads and lengths of the fault.
struct LimitMap {
  struct Cell {
    using State = CellState;
    State state = State::not_run;
    RunOutcome outcome = {};
    Overrides overrides = {};  // as in Line; they include the remedy
    bool has_growing_queue = false;
    // It was not run, and has no outcome. Its two easier neighbours never recover, or its two harder ones have no harm.
    bool is_inferred = false;
  };
  std::string title;                          // "As it is", or a remedy's name
  std::vector<std::vector<Cell>> cells = {};  // by load and length
};

struct Limits {
  struct Level {
    double factor;
    std::string label;  // "150/s", "2 s"
  };
  std::string headline = {};
  std::string fault = {};           // the noun: "pause"; empty without a fault
  std::vector<Level> loads = {};    // the highest first
  std::vector<Level> lengths = {};  // the first is 0, which stands for no fault
  std::vector<LimitMap> maps = {};  // the design, and then each remedy
};

struct Report {
  std::string scenario, variant;
  std::uint64_t seed = 1;
  std::vector<Explained> findings = {};    // the most severe first; may be empty
  std::vector<Remedy> remedies = {};       // at most three, the best first
  std::vector<std::string> rejected = {};  // the changes that were tried and did not help
  std::size_t runs = 0;
  bool is_cut_short = false;  // by the limit on runs, or by cancellation
  std::string summary = {};   // closing sentences, never empty: the number of runs, or that nothing went wrong
  Assumptions assumed = {};   // those on the path of the first finding come first
  std::vector<std::string> runners_up = {};  // sentences on the other changes that helped in the user's run
  std::optional<Limits> limits = {};
};

struct Request {
  LoadOptions load = {};                   // without a variant, the first in which something goes wrong
  std::optional<std::uint64_t> seed = {};  // otherwise the scenario's
  trials::RunnerOptions runner = {};
  std::size_t runs_max = 200;  // at least 1
  bool seeks_remedies = true;
  bool maps_limits = false;  // these runs do not count towards `runs_max`
  // Called after each run. `planned` grows as the search goes on. Returning false cancels it.
  std::function<bool(std::size_t done, std::size_t planned)> on_progress = {};
  // Called when the causes are known, and after each confirmed remedy. Later remedies can displace earlier ones.
  // With `maps_limits`, its limits have only their axes until the remedies are final. Then it is called as the maps
  // fill.
  std::function<void(const Report& so_far)> on_result = {};
};

// Blocks until the report is complete. An invalid scenario gives RunError::Kind::input with the text to show.
tl::expected<Report, RunError> explain_scenario(const ScenarioText& text, const Request& request);

// docs/repair/remedies.md describes the keys.
std::string report_json(const Report& report);

}  // namespace orrery::explain
