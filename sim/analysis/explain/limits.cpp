#include "analysis/explain/limits.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "analysis/explain/candidates.h"
#include "analysis/explain/family.h"
#include "kit/captions.h"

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

LimitMap::Cell cell_of(const Trial& trial) {
  if (!trial.result) return {.overrides = trial.last.overrides};
  const State state = !trial.recovers()               ? State::never_recovers
                      : trial.outcome.costs().empty() ? State::no_harm
                                                      : State::recovers;
  return {state, trial.outcome, trial.last.overrides, trial.outlook.has_growing_queue};
}

LimitMap map_of(std::string title, const Overrides& design, const Limits& limits, Reruns& reruns) {
  std::vector<Trial> all;
  for (const Limits::Level& load : limits.loads)
    for (const Limits::Level& length : limits.lengths)
      all.push_back({design, {.length = length.factor, .load = load.factor}});
  carry_out(all, reruns);
  LimitMap map{std::move(title)};
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (i % limits.lengths.size() == 0) map.cells.emplace_back();
    map.cells.back().push_back(cell_of(all[i]));
  }
  return map;
}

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

// Empty if no cell of the row is beyond the cliff.
std::string cliff_text(Cliff cliff, std::size_t row, const Limits& limits, const trials::Script& script) {
  const std::vector<LimitMap::Cell>& cells = limits.maps.front().cells[row];
  const auto first = std::ranges::find_if(cells, [&](const LimitMap::Cell& cell) { return is_beyond(cliff, cell); });
  if (first == cells.end()) return {};
  const Limits::Level &load = limits.loads[row],
                      &length = limits.lengths[static_cast<std::size_t>(first - cells.begin())];
  const std::string_view deed = deed_text(cliff, *first);
  if (length.factor == 0) return fmt::format("a load of {} {}, even without a fault", load.label, deed);
  const std::string fault = script.periods.empty()      ? "the " + script.noun
                            : script.periods.size() > 1 ? "a script with " + trials::length_text(script, length.factor)
                                                        : trials::length_text(script, length.factor);
  return fmt::format("{}{} {}{}", load.factor == 1 ? "" : fmt::format("at {}, ", load.label), fault,
                     length.factor < 1 ? "already " : "", deed);
}

// It names the most severe cliff, at the user's load if that has it, and the shortest fault that reaches it.
std::string headline_of(const Limits& limits, const trials::Script& script) {
  const auto usual =
      static_cast<std::size_t>(std::ranges::find(limits.loads, 1, &Limits::Level::factor) - limits.loads.begin());
  for (const Cliff cliff : {Cliff::damage, Cliff::no_recovery, Cliff::harm})
    for (const std::size_t row : {usual, std::size_t{0}, limits.loads.size() - 1})
      if (const std::string text = cliff_text(cliff, row, limits, script); !text.empty())
        return capitalised(text) + (cliff == Cliff::harm ? ", but the system always recovers." : ".");
  const auto has_gap = [](const auto& row) {
    return std::ranges::count(row, State::not_run, &LimitMap::Cell::state) > 0;
  };
  return std::ranges::any_of(limits.maps.front().cells, has_gap) ? "No cell that could be run has any harm."
                                                                 : "No cell of the map has any harm.";
}

}  // namespace

Limits limits_of(const std::vector<Remedy>& remedies, Reruns& reruns) {
  reruns.lift_limit();
  const trials::Script script = trials::script_of(reruns.scenario(), reruns.seed());
  Limits limits{.fault = script.noun, .loads = load_levels(reruns.scenario()), .lengths = length_levels(script)};
  limits.maps.push_back(map_of("As it is", {}, limits, reruns));
  for (const Remedy& remedy : remedies) limits.maps.push_back(map_of(remedy.name, remedy.overrides, limits, reruns));
  limits.headline = headline_of(limits, script);
  return limits;
}

std::vector<std::string> cost_labels(const LimitMap::Cell& cell) {
  std::vector<std::string> labels;
  for (const Cost cost : cell.outcome.costs())
    labels.push_back(fmt::format("{} {}", cost_figure(cell.outcome, cost), cost_tag(cost)));
  return labels;
}

}  // namespace orrery::explain
