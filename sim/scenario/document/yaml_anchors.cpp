#include "scenario/document/yaml_anchors.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <vector>

#include <fmt/format.h>

namespace orrery {

void YamlAnchors::measure(const YamlNode& node, std::size_t depth, Size& size) {
  ++size.values;
  size.bytes += node.text.size();
  size.depth = std::max(size.depth, depth);
  for (const YamlNode& item : node.items) measure(item, depth + 1, size);
  for (const YamlEntry& entry : node.entries) {
    size.bytes += entry.key.size();
    measure(entry.value, depth + 1, size);
  }
}

void YamlAnchors::define(std::size_t anchor, const YamlNode& node) { nodes_[anchor] = node; }

tl::expected<YamlNode, std::string> YamlAnchors::expand(std::size_t anchor, Place place, std::size_t depth) {
  const auto found = nodes_.find(anchor);
  if (found == nodes_.end()) return tl::unexpected(std::string("this alias is inside the anchor that it refers to"));
  measure(found->second, depth, expanded_);
  if (expanded_.values > kAliasValuesMax)
    return tl::unexpected(fmt::format("the aliases expand to more than {} values", kAliasValuesMax));
  if (expanded_.bytes > kAliasBytesMax)
    return tl::unexpected(fmt::format("the aliases expand to more than {} MiB", kAliasBytesMax >> 20));
  if (expanded_.depth > kYamlDepthMax)
    return tl::unexpected(fmt::format("nested deeper than {} levels", kYamlDepthMax));
  YamlNode copy = found->second;
  copy.place = place;
  return copy;
}

void merge_entries(YamlNode& map, std::size_t position, Reporter& reporter) {
  YamlNode value = std::move(map.entries[position].value);
  const auto at = map.entries.erase(map.entries.begin() + static_cast<std::ptrdiff_t>(position));
  std::vector<YamlNode> sources;
  if (value.is_list()) {
    sources = std::move(value.items);
  } else {
    sources.push_back(std::move(value));
  }
  std::set<std::string> keys;
  for (const YamlEntry& entry : map.entries) keys.insert(entry.key);
  std::vector<YamlEntry> merged;
  for (YamlNode& source : sources) {
    if (!source.is_map())
      reporter.error(source.place, "<<: expected an alias of a map, or a list of them, found " + found_text(source));
    for (YamlEntry& entry : source.entries) {
      entry.value.is_shared = true;
      if (keys.insert(entry.key).second) merged.push_back(std::move(entry));
    }
  }
  map.entries.insert(at, std::make_move_iterator(merged.begin()), std::make_move_iterator(merged.end()));
}

}  // namespace orrery
