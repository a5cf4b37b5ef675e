// Anchors, aliases and merge keys. An alias becomes a copy, so changing one use of an anchor leaves the others alone.
#pragma once

#include <cstddef>
#include <map>
#include <string>

#include <tl/expected.hpp>

#include "scenario/document/yaml_tree.h"

namespace orrery {

inline constexpr std::size_t kYamlDepthMax = 32;  // a scenario's own depth stays below 10
// What all aliases of a file may add to it.
inline constexpr std::size_t kAliasValuesMax = 100'000;
inline constexpr std::size_t kAliasBytesMax = std::size_t{4} << 20;

class YamlAnchors {
 public:
  void define(std::size_t anchor, const YamlNode& node);
  // A copy of the anchor's node for an alias at `place`, inside `depth` lists and maps. The copy has that place; what
  // it contains keeps its place in the anchor.
  tl::expected<YamlNode, std::string> expand(std::size_t anchor, Place place, std::size_t depth);

 private:
  struct Size {
    std::size_t values = 0, bytes = 0, depth = 0;
  };
  static void measure(const YamlNode& node, std::size_t depth, Size& size);

  std::map<std::size_t, YamlNode> nodes_;
  Size expanded_;
};

// Replaces the entry at `position`, the key `<<`, with the entries of the map or maps that it names. The map's own keys
// win, then those of the earlier map. Reports a value that is not a map.
void merge_entries(YamlNode& map, std::size_t position, Reporter& reporter);

}  // namespace orrery
