#include "scenario/document/yaml_patch.h"

#include <algorithm>

#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_writer.h"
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

// A failed edit leaves the text as it was. The map or list around it then still differs, and is replaced as a whole.
class TreePatch {
 public:
  explicit TreePatch(const std::string& text) { take(text); }

  bool patch(const YamlPath& path, const YamlNode& wanted) {
    if (has(path, wanted)) return true;
    if (!at(path).entries.empty() && !wanted.entries.empty()) patch_map(path, wanted);
    if (!at(path).items.empty() && !wanted.items.empty()) patch_list(path, wanted.items);
    if (!has(path, wanted) && !path.empty()) take(with_yaml_value(text_, path, flow_yaml(wanted)));
    return has(path, wanted);
  }

  const std::string& text() const { return text_; }

 private:
  // Valid until the next edit.
  const YamlNode& at(const YamlPath& path) const {
    static const YamlNode nothing;
    const YamlNode* node = yaml_at(root_, path);
    return node != nullptr ? *node : nothing;
  }

  bool has(const YamlPath& path, const YamlNode& wanted) const { return is_same_tree(at(path), wanted, path); }

  void take(const EditedText& edited) {
    if (!edited) return;
    text_ = *edited;
    root_ = parse_map(text_).value_or(YamlNode());
  }

  std::size_t position_of(const YamlPath& path, const std::string& key) const {
    const std::vector<YamlEntry>& entries = at(path).entries;
    return static_cast<std::size_t>(std::ranges::find(entries, key, &YamlEntry::key) - entries.begin());
  }

  // A call that gets another target keeps its lines.
  void rename_calls(const YamlPath& path, const YamlNode& old, const YamlNode& wanted) {
    for (std::size_t i = 0; i < std::min(old.entries.size(), wanted.entries.size()); ++i)
      if (wanted.find(old.entries[i].key) == nullptr && old.find(wanted.entries[i].key) == nullptr)
        take(with_yaml_key(text_, path_below(path, old.entries[i].key), wanted.entries[i].key));
  }

  // Keys are removed last, because a map that becomes empty loses its block style.
  void patch_map(const YamlPath& path, const YamlNode& wanted) {
    const YamlNode old = at(path);
    if (!path.empty() && path.back() == "calls") rename_calls(path, old, wanted);
    std::size_t next = 0;
    for (const YamlEntry& entry : wanted.entries) {
      const YamlPath inner = path_below(path, entry.key);
      if (!is_order_free(path) && position_of(path, entry.key) < next) {
        take(without_yaml_key(text_, inner));
        --next;
      }
      if (at(path).find(entry.key) == nullptr) take(with_yaml_entry(text_, path, next, entry));
      patch(inner, entry.value);
      next = std::max(next, position_of(path, entry.key) + 1);
    }
    for (const YamlEntry& entry : old.entries)
      if (wanted.find(entry.key) == nullptr) take(without_yaml_key(text_, path_below(path, entry.key)));
  }

  void patch_list(const YamlPath& path, const std::vector<YamlNode>& wanted) {
    const std::vector<YamlNode> old = at(path).items;
    for (std::size_t from = 0, to = 0; from < old.size() || to < wanted.size();) {
      const YamlPath item = path_below(path, std::to_string(to));
      const std::size_t old_left = old.size() - from, wanted_left = wanted.size() - to;
      if (old_left == wanted_left || (old_left > 0 && wanted_left > 0 && is_same_tree(old[from], wanted[to], item))) {
        patch(item, wanted[to++]);
        ++from;
      } else if (old_left > wanted_left) {
        take(without_yaml_key(text_, item));
        ++from;
      } else {
        take(with_yaml_entry(text_, path, to, {{}, {}, wanted[to]}));
        ++to;
      }
    }
  }

  std::string text_;
  YamlNode root_;
};

}  // namespace

bool is_same_tree(const YamlNode& a, const YamlNode& b, const YamlPath& path) {
  if (a.kind != b.kind || a.text != b.text || a.is_none() != b.is_none()) return false;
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
  TreePatch patch(text);
  if (!patch.patch({}, root))
    return tl::unexpected(std::string("the change does not fit the text's layout: edit the text"));
  return patch.text();
}

}  // namespace orrery
