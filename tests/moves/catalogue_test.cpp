#include "moves/catalogue.h"

#include <catch2/catch.hpp>

namespace orrery::moves {

TEST_CASE("each move has an id of its own") {
  for (const Move& move : catalogue()) CHECK(find_move(move.id) == &move);
  CHECK(find_move("no-such-move") == nullptr);
}

}  // namespace orrery::moves
