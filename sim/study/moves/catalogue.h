// The one list of moves. It is the builder's palette and the source of the remedies of `explain`.
#pragma once

#include <span>

#include "study/moves/move.h"

namespace orrery::moves {

std::span<const Move> catalogue();
const Move* find_move(std::string_view id);  // nullptr if there is none

// The tree for Site::root.
YamlNode tree_of(const Scenario& scenario);

// The changes of the move, spelt as the scenario needs them (spelling.h).
std::vector<Change> changes_at(const Move& move, const Site& site);

struct Offer : Change {
  const Move* move = nullptr;
  std::string group = {};
  std::string target = {};  // of the call; empty for a move at a group
};

// Every change of every move at every site, in the order of the catalogue. Each follows the scenario's own variant and
// overrides. Nothing is loaded or run here.
std::vector<Offer> offers_for(const Scenario& scenario, const Figures& figures);

}  // namespace orrery::moves
