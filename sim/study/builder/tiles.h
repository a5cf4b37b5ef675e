// All that can be added to a system, as tiles with a name and a few words.
#pragma once

#include <string>
#include <vector>

#include "study/builder/blocks.h"

namespace orrery::builder {

struct Tile {
  std::string id;       // "group/client", "pattern/timeout", "kind/raft"
  std::string purpose;  // "Stop waiting"
  Block block;
};

struct TileShelf {
  std::string title;
  std::vector<Tile> tiles = {};
  std::string furtherTitle = {};        // "All patterns"
  std::vector<TileShelf> further = {};  // they have none of their own
};

// Those of the groups, the patterns and the faults.
const std::vector<TileShelf>& tileShelves();

}  // namespace orrery::builder
