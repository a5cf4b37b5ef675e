#include "screens/limit_cells.h"

#include <algorithm>
#include <array>
#include <cctype>

#include <fmt/format.h>

#include "study/explain/cell_states.h"

namespace orrery::screens {

namespace {

using explain::CellState;

// A screen's cell has no room for its figures, so its mark tells whether the verdict would be red.
constexpr explain::CellStateWords kSlightHarm{"", "~", "slight harm"};

CellState state_of(const Json& cell) {
  const auto* found = std::ranges::find(explain::kCellStates, text_in(cell, "state"), &explain::CellStateWords::name);
  return found == explain::kCellStates.end() ? CellState::not_run
                                             : static_cast<CellState>(found - explain::kCellStates.begin());
}

}  // namespace

const Json& LimitCell::json() const {
  return item(item(member(item(member(limits, "maps"), map), "cells"), load), length);
}

bool LimitCell::has_run() const { return state_of(json()) != CellState::not_run; }

bool LimitCell::is_scripted() const {
  const Json& lengths = member(limits, "lengths");
  return member(item(member(limits, "loads"), load), "factor") == 1 &&
         (lengths.size() == 1 || member(item(lengths, length), "factor") == 1);
}

std::string LimitCell::name(const std::string& remedy) const {
  const Json& level = item(member(limits, "lengths"), length);
  const std::string label = text_in(level, "label");
  const bool is_duration = !label.empty() && std::isdigit(static_cast<unsigned char>(label.front())) != 0;
  const std::string fault = member(level, "factor") == 0
                                ? label
                                : fmt::format("{}{} {}", text_in(limits, "fault"), is_duration ? " of" : "", label);
  return fmt::format("{} {}, {}", remedy.empty() ? "At" : remedy + " at",
                     text_in(item(member(limits, "loads"), load), "label"), fault);
}

Part LimitCell::part(const std::string& remedy, bool is_final) const {
  constexpr std::array kShades{Shade::good, Shade::bad, Shade::severe, Shade::plain};
  const CellState state = state_of(json());
  const bool is_slight = state == CellState::recovers && text_in(json(), "light") != "red";
  const explain::CellStateWords& words = is_slight ? kSlightHarm : explain::words_of(state);
  Part cell{.type = Part::Type::cell,
            .shade = is_slight ? Shade::warning : kShades.at(static_cast<std::size_t>(state)),
            .id = fmt::format("cell/{}/{}/{}", map, load, length),
            .tip = name(remedy)};
  if (!has_run() && !is_final) return cell;
  const std::string costs = joined_in(json(), "costs", ", ");
  cell.text = words.mark;
  cell.tip += fmt::format(": {}{}.", words.meaning, costs.empty() ? "" : " (" + costs + ")");
  if (flag_in(json(), "inferred")) {
    cell.text = "(" + cell.text + ")";
    cell.tip += " This was inferred from its neighbours.";
  }
  return cell;
}

std::string limits_legend(const Json& limits) {
  std::string marks;
  for (const explain::CellStateWords& words :
       {explain::words_of(CellState::no_harm), kSlightHarm, explain::words_of(CellState::recovers),
        explain::words_of(CellState::never_recovers)})
    marks += fmt::format("{}{}\u00a0{}", marks.empty() ? "" : "; ", words.mark, words.meaning);
  return fmt::format("{} Click a cell to open its run. {}; (\u00a0)\u00a0inferred.",
                     explain::axes_text(text_in(limits, "fault")), marks);
}

}  // namespace orrery::screens
