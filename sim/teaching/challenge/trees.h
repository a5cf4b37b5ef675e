// Scenarios as YAML trees: how they are changed, loaded and compared.
#pragma once

#include "scenario/editing/overrides.h"
#include "teaching/challenge/challenge.h"

namespace orrery::challenge {

YamlPath keys_of(const Spot& spot);
bool has_spot(const YamlNode& tree, const Spot& spot);

// The error is one line.
tl::expected<YamlNode, std::string> overridden(YamlNode tree, const Overrides& overrides);
// Gives `tree` the value that `source` has at these keys, or none. Does nothing if `tree` lacks the map around it.
void copy_value(YamlNode& tree, const YamlNode& source, const YamlPath& keys);

// The error is one line. A scenario that names a file or a program is an error too.
tl::expected<Scenario, std::string> load_tree(const YamlNode& tree);
// Reports each error at the place that its node has in `tree`, or else at `otherwise`.
void report_errors(const YamlNode& tree, Place otherwise, Reporter& reporter);
// For a tree from another text than the reporter's.
void forget_places(YamlNode& tree);

struct Difference {
  YamlPath keys;
  const YamlNode *expected, *found;  // one of them is null if that tree lacks the key
  Place place;                       // of the key in the found tree, or of the nearest key above it

  std::string path() const;  // the keys, joined by dots
};
// These two compare texts, so give them normal forms to compare values. The order of keys does not count.
std::vector<Difference> differences(const YamlNode& expected, const YamlNode& found);
// Whether one path is the other, or leads to it.
bool overlap(const std::string& a, const std::string& b);
bool differ_at(const YamlNode& a, const YamlNode& b, const YamlPath& keys);
// 0 for equal trees. It grows with the number of values that differ, and with the gap between two whole numbers.
std::int64_t distance(const YamlNode& a, const YamlNode& b);

}  // namespace orrery::challenge
