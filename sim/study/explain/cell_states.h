// The states of a cell in a map of limits, and their words for the terminal, the picture and the screens.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

namespace orrery::explain {

enum class CellState : std::uint8_t { no_harm, recovers, never_recovers, not_run };

struct CellStateWords {
  std::string_view name;  // in JSON
  std::string_view mark;  // colour is never the only cue
  std::string_view meaning;
};
inline constexpr std::array<CellStateWords, 4> kCellStates{{{"no_harm", "✓", "no harm"},
                                                            {"recovers", "•", "harm that ends"},
                                                            {"never_recovers", "×", "never recovers"},
                                                            {"not_run", "?", "could not be run"}}};

inline const CellStateWords& words_of(CellState state) { return kCellStates.at(static_cast<std::size_t>(state)); }

// `fault` is a noun, and empty if the scenario has no fault.
inline std::string axes_text(const std::string& fault) {
  return fault.empty() ? "The scenario has no fault, so only the load varies."
                       : "Load against the length of the " + fault + ".";
}

}  // namespace orrery::explain
