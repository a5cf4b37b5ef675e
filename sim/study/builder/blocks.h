// What the palette offers: single groups, patterns, and faults.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "study/builder/system_builder.h"

namespace orrery::builder {

struct Block {
  enum class Type : std::uint8_t { group, pattern, starter, fault };
  Type type = Type::group;
  std::string label;   // of a group, in lower case it is also the name
  std::string source;  // a kind, the id of a move or a redesign, a starter scenario, or a fault's verb
  std::string help = {};

  std::string groupName() const;
};

// The usual kinds, under everyday names.
std::vector<Block> mainGroupBlocks();
// A group of any kind.
Block blockOf(const NodeKind& kind);

// Adds a group or a starter's system. A group that is dropped on a call goes between its ends.
EditedText withBlock(const SystemBuilder& system, const Block& block, const ScenarioPart& droppedOn = {});
// Adds a group with the same settings and outgoing links, under a free name.
EditedText withDuplicate(const SystemBuilder& system, const std::string& group);

}  // namespace orrery::builder
