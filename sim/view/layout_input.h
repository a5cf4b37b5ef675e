// The nodes and links that a layout places.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace orrery::view {

struct LayoutNode {
  std::string name, group, host, zone;
};

// A group that has to do with another.
struct LayoutLink {
  enum class What : std::uint8_t { calls, peers, knows, feeds };  // peers: within a group; feeds: an event stream
  std::string from, to;
  What what = What::calls;
  std::size_t setSize = 0;  // of peers: so many that follow one another speak among themselves; 0: all do
};

struct LayoutInput {
  std::vector<LayoutNode> nodes;
  std::vector<LayoutLink> links;
};

}  // namespace orrery::view
