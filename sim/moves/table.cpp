// The table of moves: one function for each file `*moves.cpp` beside a pattern or a service.
#include "moves/catalogue.h"

namespace orrery::moves {

std::span<const Move> catalogue() {
  static const std::vector<Move> all = [] {
    const std::vector<std::vector<Move>> files = {};
    std::vector<Move> joined;
    for (const std::vector<Move>& file : files) joined.insert(joined.end(), file.begin(), file.end());
    return joined;
  }();
  return all;
}

}  // namespace orrery::moves
