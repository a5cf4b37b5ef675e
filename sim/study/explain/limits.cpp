#include "study/explain/limits.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "parts/kit/captions.h"
#include "study/explain/candidates.h"
#include "study/explain/family.h"

namespace orrery::explain {

namespace {

using State = LimitMap::Cell::State;

constexpr std::array kMapLoads{kHigherLoad, 1.0, 2 - kHigherLoad};
constexpr std::array kMapLengths{1 / kLongerFault, 0.5, 1.0, 2.0, kLongerFault};

std::vector<Limits::Level> load_levels(const Scenario& scenario) {
  std::vector<Limits::Level> levels;
  const std::string usual = trials::load_text(scenario, 1);
  for (const double factor : kMapLoads)
    if (const std::string label = trials::load_text(scenario, factor); factor == 1 || label != usual)
      levels.push_back({factor, label.empty() ? "any load" : label});
  return levels;
}

std::vector<Limits::Level> length_levels(const trials::Script& script) {
  std::vector<Limits::Level> levels{{0, "no fault"}};
  if (script.periods.empty()) {
    if (!script.noun.empty()) levels.push_back({1, "as scripted"});
    return levels;
  }
  for (const double factor : kMapLengths) {
    const double nanoseconds = factor * static_cast<double>(script.periods.front().nanoseconds());
    levels.push_back({factor, script.periods.size() > 1 ? fmt::format("×{:g}", factor)
                                                        : short_figure(MetricUnit::duration, nanoseconds)});
  }
  return levels;
}

// No fault ends that would let such a harm end, so the trial has not waited for it.
bool has_standing_harm(const Trial& trial, const RunResult& result) {
  return trial.timing.value_or(trials::Timing()).fault == Duration() &&
         std::ranges::any_of(result.findings,
                             [](const RunFinding& one) { return one.is_ongoing && is_in_outcome(one); });
}

LimitMap::Cell cell_of(const Trial& trial) {
  if (!trial.result) return {.overrides = trial.last.overrides};
  const State state = !trial.recovers() || has_standing_harm(trial, *trial.result) ? State::never_recovers
                      : trial.outcome.costs().empty()                              ? State::no_harm
                                                                                   : State::recovers;
  return {state, trial.outcome, trial.last.overrides, trial.outlook.has_growing_queue};
}

std::size_t usual_row(const Limits& limits) {
  return static_cast<std::size_t>(std::ranges::find(limits.loads, 1, &Limits::Level::factor) - limits.loads.begin());
}

// Fills in the cells of all maps together, so that their runs can share the jobs.
class Survey {
 public:
  Survey(Limits& limits, std::vector<Overrides> designs, Reruns& reruns)
      : limits_(limits), designs_(std::move(designs)), reruns_(reruns), usual_(usual_row(limits)) {
    for (LimitMap& map : limits.maps)
      map.cells.assign(limits.loads.size(), std::vector<LimitMap::Cell>(limits.lengths.size()));
  }

  void run(const std::function<void(const Limits&)>& on_cells) {
    on_cells(limits_);
    std::vector<Place> wave;
    for (std::size_t map = 0; map < designs_.size(); ++map)
      for (std::size_t length = 0; length < limits_.lengths.size(); ++length) wave.push_back({map, usual_, length});
    const std::vector<Trial> of_usual_load = measure(wave);
    for (std::size_t step = 0; step < limits_.lengths.size(); ++step) {
      on_cells(limits_);
      wave.clear();
      for (std::size_t map = 0; map < designs_.size(); ++map)
        for (std::size_t load = 0; load < limits_.loads.size(); ++load) {
          if (load == usual_) continue;
          const Place place{map, load, length_at(step, load)};
          const State extreme = load < usual_ ? State::never_recovers : State::no_harm;
          if (step > 0 && cell_at({map, usual_, place.length}).state == extreme &&
              cell_at({map, load, length_at(step - 1, load)}).state == extreme)
            infer(place, extreme, of_usual_load[map * limits_.lengths.size() + place.length]);
          else
            wave.push_back(place);
        }
      measure(wave);
    }
  }

 private:
  struct Place {
    std::size_t map, load, length;
  };

  // A higher load goes from short faults to long ones, and a lower load the other way.
  std::size_t length_at(std::size_t step, std::size_t load) const {
    return load < usual_ ? step : limits_.lengths.size() - 1 - step;
  }
  LimitMap::Cell& cell_at(const Place& place) { return limits_.maps[place.map].cells[place.load][place.length]; }
  Trial trial_at(const Place& place) const {
    return {designs_[place.map],
            {.length = limits_.lengths[place.length].factor, .load = limits_.loads[place.load].factor}};
  }

  std::vector<Trial> measure(const std::vector<Place>& places) {
    std::vector<Trial> all;
    all.reserve(places.size());
    for (const Place& place : places) all.push_back(trial_at(place));
    carry_out(all, reruns_);
    for (std::size_t i = 0; i < places.size(); ++i) cell_at(places[i]) = cell_of(all[i]);
    return all;
  }

  // The cell's options give a run that is as long as that of its neighbour.
  void infer(const Place& place, State state, const Trial& neighbour) {
    Trial trial = trial_at(place);
    trial.timing = neighbour.timing;
    if (auto overrides = first_step_of(trial, reruns_))
      cell_at(place) = {.state = state, .overrides = *std::move(overrides), .is_inferred = true};
  }

  Limits& limits_;
  const std::vector<Overrides> designs_;  // one for each map
  Reruns& reruns_;
  const std::size_t usual_;
};

// The sorts of limit, the most severe first.
enum class Cliff : std::uint8_t { damage, no_recovery, harm };

bool is_beyond(Cliff cliff, const LimitMap::Cell& cell) {
  if (cliff == Cliff::damage) return cell.outcome[Cost::damaged] > 0;
  return cell.state == State::never_recovers || (cliff == Cliff::harm && cell.state == State::recovers);
}

std::string_view deed_text(Cliff cliff, const LimitMap::Cell& cell) {
  if (cliff == Cliff::damage) return "damages data";
  if (cliff == Cliff::harm) return "does harm";
  return cell.has_growing_queue ? "starts an overload that never ends" : "does harm that never ends";
}

// With several faults, the harm can come from another one than that whose length varies.
std::string subject_text(const trials::Script& script, double length) {
  if (script.faults > 1) return length == 1 ? "the script" : "a script with " + trials::length_text(script, length);
  return script.periods.empty() ? "the " + script.noun : trials::length_text(script, length);
}

// Empty if no cell of the row is beyond the cliff.
std::string cliff_text(Cliff cliff, std::size_t row, const Limits& limits, const trials::Script& script) {
  const std::vector<LimitMap::Cell>& cells = limits.maps.front().cells[row];
  const auto first = std::ranges::find_if(cells, [&](const LimitMap::Cell& cell) { return is_beyond(cliff, cell); });
  if (first == cells.end()) return {};
  const Limits::Level &load = limits.loads[row],
                      &length = limits.lengths[static_cast<std::size_t>(first - cells.begin())];
  const std::string_view deed = deed_text(cliff, *first);
  if (length.factor == 0) return fmt::format("a load of {} {}, even without a fault", load.label, deed);
  const std::string fault = subject_text(script, length.factor);
  return fmt::format("{}{} {}{}", load.factor == 1 ? "" : fmt::format("at {}, ", load.label), fault,
                     length.factor < 1 ? "already " : "", deed);
}

// It names the most severe cliff, at the user's load if that has it, and the shortest fault that reaches it.
std::string headline_of(const Limits& limits, const trials::Script& script) {
  for (const Cliff cliff : {Cliff::damage, Cliff::no_recovery, Cliff::harm})
    for (const std::size_t row : {usual_row(limits), std::size_t{0}, limits.loads.size() - 1})
      if (const std::string text = cliff_text(cliff, row, limits, script); !text.empty())
        return capitalised(text) + (cliff == Cliff::harm ? ", but the system always recovers." : ".");
  const auto has_gap = [](const auto& row) {
    return std::ranges::count(row, State::not_run, &LimitMap::Cell::state) > 0;
  };
  return std::ranges::any_of(limits.maps.front().cells, has_gap) ? "No cell that could be run has any harm."
                                                                 : "No cell of the map has any harm.";
}

}  // namespace

Limits axes_of_limits(const Reruns& reruns) {
  const trials::Script script = trials::script_of(reruns.scenario(), reruns.seed());
  return {.fault = script.noun, .loads = load_levels(reruns.scenario()), .lengths = length_levels(script)};
}

Limits limits_of(const std::vector<Remedy>& remedies, Reruns& reruns,
                 const std::function<void(const Limits&)>& on_cells) {
  reruns.lift_limit();
  Limits limits = axes_of_limits(reruns);
  limits.maps.push_back({"As it is"});
  std::vector<Overrides> designs(1);
  for (const Remedy& remedy : remedies) {
    limits.maps.push_back({remedy.name});
    designs.push_back(remedy.overrides);
  }
  Survey(limits, std::move(designs), reruns).run(on_cells);
  limits.headline = reruns.runs_left() == 0 ? "The map is incomplete, because the search was interrupted."
                                            : headline_of(limits, trials::script_of(reruns.scenario(), reruns.seed()));
  return limits;
}

std::vector<std::string> cost_labels(const LimitMap::Cell& cell) {
  std::vector<std::string> labels;
  for (const Cost cost : cell.outcome.costs())
    labels.push_back(fmt::format("{} {}", cost_figure(cell.outcome, cost), cost_tag(cost)));
  return labels;
}

}  // namespace orrery::explain
