#include "scenario/document/yaml_patch.h"

#include <algorithm>

#include "base/core/check.h"
#include "base/text/json.h"
#include "scenario/document/json_repair.h"
#include "scenario/document/python_spellings.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_splice.h"
#include "scenario/language/call_defaults.h"

namespace orrery {

namespace {

YamlPath path_below(YamlPath path, std::string key) {
  path.push_back(std::move(key));
  return path;
}

// The maps that are known to have only declared keys.
bool is_order_free(const YamlPath& path) {
  if (path.empty() || path[0] == kCallDefaults) return true;
  if (path.size() == 2) return path[0] == "system" || path[0] == "faults" || path[0] == "variants";
  return path.size() >= 4 && path[0] == "system" && path[2] == "calls";
}

// Ignores the order of keys.
bool has_same_values(const YamlNode& a, const YamlNode& b) {
  const auto is_in_b = [&](const YamlEntry& entry) {
    const YamlEntry* other = b.find(entry.key);
    return other != nullptr && has_same_values(entry.value, other->value);
  };
  return a.kind == b.kind && a.text == b.text && a.entries.size() == b.entries.size() &&
         std::ranges::all_of(a.entries, is_in_b) && std::ranges::equal(a.items, b.items, has_same_values);
}

void quote_each_none(YamlNode& node) {
  node.is_quoted = node.is_quoted || node.text == "none";
  for (YamlNode& item : node.items) quote_each_none(item);
  for (YamlEntry& entry : node.entries) quote_each_none(entry.value);
}

// JSON has only the quoted word, which the reader takes for `none` where a setting can have that value.
YamlNode as_read_from_json(YamlNode root) {
  quote_each_none(root);
  restore_python_spellings(root, true);
  return root;
}

bool is_same_place(Place old, Place wanted) { return wanted.line > 0 && old == wanted; }

// How much of an old item's text can stay if it becomes the wanted one. Above 0, so that items are changed in place.
int likeness(const YamlNode& old, const YamlNode& wanted) {
  constexpr int kSameValues = 1000, kSamePlace = 100;
  int sum =
      (has_same_values(old, wanted) ? kSameValues : 1) + (is_same_place(old.place, wanted.place) ? kSamePlace : 0);
  for (const YamlEntry& entry : old.entries)
    if (const YamlNode* other = child(wanted, entry.key); other != nullptr && has_same_values(entry.value, *other))
      ++sum;
  return sum;
}

// A splice that does not give the intended tree is dropped. The map or list around it then still differs, and is
// replaced as a whole. `old` is always a node of the first text, whose places the wanted tree may have.
class TreePatch {
 public:
  TreePatch(std::string text, YamlNode root)
      : text_(std::move(text)), root_(std::move(root)), is_json_(is_json(text_)) {}

  bool patch(const YamlPath& path, const YamlNode& old, const YamlNode& wanted) {
    if (has(path, wanted)) return true;
    if (path.empty() || (!old.entries.empty() && !wanted.entries.empty())) patch_map(path, old, wanted);
    if (!old.items.empty() && !wanted.items.empty()) patch_list(path, old.items, wanted.items);
    if (!has(path, wanted) && !path.empty()) replace(path, wanted);
    return has(path, wanted);
  }

  const std::string& text() const { return text_; }

 private:
  bool has(const YamlPath& path, const YamlNode& wanted) const {
    const YamlNode* node = yaml_at(root_, path);
    return node != nullptr && is_same_tree(*node, wanted, path);
  }

  // The number of entries if the key is missing.
  std::size_t position_of(const YamlPath& path, const std::string& key) const {
    const YamlNode* map = yaml_at(root_, path);
    ORRERY_CHECK(map != nullptr, "a map to stay while its entries are patched");
    return static_cast<std::size_t>(std::ranges::find(map->entries, key, &YamlEntry::key) - map->entries.begin());
  }

  bool take(const std::string& spliced, const YamlNode& intended) {
    std::optional<YamlNode> read = parse_map(spliced);
    if (!read || !has_same_values(*read, intended)) return false;
    text_ = is_json_ ? repaired_json(spliced) : spliced;
    root_ = is_json_ ? parse_map(text_).value_or(YamlNode()) : *std::move(read);
    return true;
  }

  void replace(const YamlPath& path, const YamlNode& value) {
    YamlNode intended = root_;
    YamlNode* node = yaml_at(intended, path);
    if (node == nullptr) return;
    *node = value;
    take(spliced_value(text_, path, value), intended);
  }

  bool remove(const YamlPath& path) {
    YamlNode intended = root_;
    return erase_at(intended, path) && take(spliced_out(text_, path), intended);
  }

  bool insert(const YamlPath& path, std::size_t position, const YamlEntry& entry) {
    YamlNode intended = root_;
    YamlNode& parent = node_made_at(intended, path);
    if (parent.is_list())
      parent.items.insert(parent.items.begin() + static_cast<std::ptrdiff_t>(position), entry.value);
    else
      parent.entries.push_back(entry);
    return take(spliced_in(text_, path, position, entry), intended);
  }

  // Returns `old` with the new keys. An override replaces all calls, so a call is also known by its position.
  YamlNode rename_keys(const YamlPath& path, YamlNode old, const YamlNode& wanted) {
    const bool are_calls = !path.empty() && path.back() == "calls";
    for (std::size_t from = 0; from < old.entries.size(); ++from)
      for (std::size_t to = 0; to < wanted.entries.size() && wanted.find(old.entries[from].key) == nullptr; ++to) {
        const YamlEntry& entry = wanted.entries[to];
        if (!is_same_place(old.entries[from].key_place, entry.key_place) && (!are_calls || from != to)) continue;
        const YamlPath inner = path_below(path, old.entries[from].key);
        if (YamlNode intended = root_;
            rename_key(intended, inner, entry.key) && take(spliced_key(text_, inner, entry.key), intended))
          old.entries[from].key = entry.key;
      }
    return old;
  }

  // Keys are removed last, because a map that becomes empty loses its block style.
  void patch_map(const YamlPath& path, const YamlNode& first, const YamlNode& wanted) {
    const YamlNode old = rename_keys(path, first, wanted);
    std::size_t next = 0;
    for (const YamlEntry& entry : wanted.entries) {
      const YamlPath inner = path_below(path, entry.key);
      const YamlNode* before = child(old, entry.key);
      if (before != nullptr && !is_order_free(path) && position_of(path, entry.key) < next) {
        if (!remove(inner)) return;
        before = nullptr;
        --next;
      }
      if (before == nullptr ? !insert(path, next, entry) : !patch(inner, *before, entry.value)) return;
      next = std::max(next, position_of(path, entry.key) + 1);
    }
    for (const YamlEntry& entry : old.entries)
      if (wanted.find(entry.key) == nullptr) remove(path_below(path, entry.key));
  }

  // Aligns the items as a weighted longest common subsequence.
  void patch_list(const YamlPath& path, const std::vector<YamlNode>& old, const std::vector<YamlNode>& wanted) {
    // The greatest sum of likeness of the items from these two positions on.
    std::vector best(old.size() + 1, std::vector<int>(wanted.size() + 1));
    const auto paired = [&](std::size_t from, std::size_t to) {
      return likeness(old[from], wanted[to]) + best[from + 1][to + 1];
    };
    for (std::size_t from = old.size(); from-- > 0;)
      for (std::size_t to = wanted.size(); to-- > 0;)
        best[from][to] = std::max({paired(from, to), best[from + 1][to], best[from][to + 1]});
    bool fits = true;
    for (std::size_t from = 0, to = 0; fits && (from < old.size() || to < wanted.size());) {
      const YamlPath item = path_below(path, std::to_string(to));
      if (from < old.size() && to < wanted.size() && best[from][to] == paired(from, to)) {
        fits = patch(item, old[from++], wanted[to++]);
      } else if (from < old.size() && best[from][to] == best[from + 1][to]) {
        fits = remove(item);
        ++from;
      } else {
        fits = insert(path, to, {{}, {}, wanted[to]});
        ++to;
      }
    }
  }

  std::string text_;
  YamlNode root_;  // always the tree of text_
  const bool is_json_;
};

}  // namespace

bool is_same_tree(const YamlNode& a, const YamlNode& b, const YamlPath& path) {
  if (a.kind != b.kind || a.text != b.text || (a.is_text() && a.is_none() != b.is_none())) return false;
  if (a.items.size() != b.items.size() || a.entries.size() != b.entries.size()) return false;
  for (std::size_t i = 0; i < a.items.size(); ++i)
    if (!is_same_tree(a.items[i], b.items[i], path_below(path, std::to_string(i)))) return false;
  if (!is_order_free(path) && !std::ranges::equal(a.entries, b.entries, {}, &YamlEntry::key, &YamlEntry::key))
    return false;
  return std::ranges::all_of(a.entries, [&](const YamlEntry& entry) {
    const YamlNode* other = child(b, entry.key);
    return other != nullptr && is_same_tree(entry.value, *other, path_below(path, entry.key));
  });
}

EditedText with_tree(const std::string& text, const YamlNode& root) {
  const std::optional<YamlNode> old = parse_map(text);
  if (!old) return tl::unexpected(std::string(kNotYaml));
  TreePatch patch(text, *old);
  if (!patch.patch({}, *old, is_json(text) ? as_read_from_json(root) : root))
    return tl::unexpected(std::string("the change does not fit the text's layout: edit the text"));
  return patch.text();
}

}  // namespace orrery
