// The left half of the sharding diagram: a key space as a hash ring, a range bar or a table.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "view/patterns/diagrams/canvas.h"
#include "view/patterns/sharding/shard_model.h"

namespace orrery::picture::diagrams {

inline constexpr Box kKeyMapArea{0, kTop + kLine + 2, 350, kBottom - kTop - 2 * kLine - 4};

struct KeyMap {
  using Key = ShardModel::Key;
  // The position of a shard on the ring.
  struct Token {
    double turn = 0;
    NodeId shard = kNoNode;
  };

  std::vector<Chunk> chunks;
  std::vector<Key> keys = {};  // examples
  std::optional<Key> traced = {};
  std::vector<Token> tokens = {};
  bool is_ordered = false;     // position p is key p + 1
  std::int64_t modulus = 0;    // of modulo hashing; otherwise 0
  std::string_view unit = {};  // "chunk", "slot"
  std::function<Colour(NodeId shard)> colour_of = {};
  std::function<std::string(NodeId shard)> name_of = {};
  // Sets the tooltip and the subject of the shape of a chunk, or of adjacent chunks of one shard.
  std::function<void(Shape& shape, const Chunk& chunk)> describe = {};
};

// Each returns the point at which the arrow from the traced key to its owner begins.
Point draw_ring(Canvas& canvas, const KeyMap& map);
Point draw_range_bar(Canvas& canvas, const KeyMap& map);
Point draw_chunk_table(Canvas& canvas, const KeyMap& map);
// Where draw_ring() puts the key.
Point point_on_ring(const KeyMap& map, const KeyMap::Key& key);

}  // namespace orrery::picture::diagrams
