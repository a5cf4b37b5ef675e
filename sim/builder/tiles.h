// All that can be added to a system, as tiles with a name and a few words.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "builder/blocks.h"

namespace orrery::gui {

struct Tile {
  std::string id;       // "group/client", "pattern/timeout", "kind/raft"
  std::string purpose;  // "Stop waiting"
  Block block;
};

struct TileShelf {
  std::string heading;  // shared by related shelves; empty for the main ones, which come first
  std::string title;
  std::vector<Tile> tiles = {};
};

const std::vector<TileShelf>& tileShelves();
// Null if there is none.
const Tile* findTile(std::string_view id);

}  // namespace orrery::gui
