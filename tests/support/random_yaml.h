// Seeded YAML trees whose texts are hard to write, and their comparison with what yaml-cpp reads.
#pragma once

#include <iterator>
#include <random>
#include <string>
#include <string_view>

#include <yaml-cpp/yaml.h>

#include "scenario/document/yaml_nodes.h"

namespace orrery::test {

class RandomYaml {
 public:
  explicit RandomYaml(unsigned seed) : random_(seed) {}

  std::size_t below(std::size_t count) { return random_() % count; }

  std::string text() {
    constexpr std::string_view kCharacters("-?:,[]{}#&*!|>'\"%@`~\\/=<.    \t\n\r\x1b\x7f\0", 35);
    // clang-format off
    constexpr std::string_view kWords[] = {
        "a", "word", "two words", "yes", "no", "on", "true", "null", "Null", "NULL", "none", "1", "007", "1e3", "1,000",
        "<<", "---", "...", "//", "- ", ": ", " #", "é", "日本", "\U0001F600", "\u0085", "\u2028", "\uFEFF", "\\u0041"};
    // clang-format on
    std::string out;
    for (std::size_t parts = below(5); parts > 0; --parts)
      out += below(3) == 0 ? kCharacters.substr(below(kCharacters.size()), 1) : kWords[below(std::size(kWords))];
    return out;
  }

  YamlNode node(int depth) {
    const std::size_t kind = below(depth == 0 ? 6 : 12);
    if (kind == 0) return {};
    if (kind >= 8) return map(depth - 1);
    YamlNode out = kind < 6 ? text_node(text()) : list_node({});
    out.is_quoted = out.is_text() && below(2) == 0;
    for (std::size_t items = out.is_list() ? below(4) : 0; items > 0; --items) out.items.push_back(node(depth - 1));
    return out;
  }

  YamlNode map(int depth, std::size_t keys_min = 0) {
    YamlNode out = empty_map();
    for (const std::size_t keys = keys_min + below(5); out.entries.size() < keys;) {
      const std::string key = text();
      put(out, key, node(depth));
    }
    return out;
  }

 private:
  std::mt19937 random_;
};

inline bool is_same_tree(const YAML::Node& read, const YamlNode& node) {
  if (node.is_text()) return read.IsScalar() && read.Scalar() == node.text;
  if (!node.is_list() && !node.is_map()) return read.IsNull();
  if (node.is_list() ? !read.IsSequence() : !read.IsMap()) return false;
  if (read.size() != node.items.size() + node.entries.size()) return false;
  std::size_t position = 0;
  for (const auto& held : read) {
    const YamlNode* own = node.is_list() ? &node.items[position++] : child(node, held.first.Scalar());
    if (node.is_map() && !held.first.IsScalar()) return false;
    if (own == nullptr || !is_same_tree(node.is_list() ? YAML::Node(held) : held.second, *own)) return false;
  }
  return true;
}

}  // namespace orrery::test
