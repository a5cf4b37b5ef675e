#include "scenario/document/yaml_edit.h"

#include <algorithm>
#include <optional>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/text/json.h"
#include "scenario/document/json_repair.h"
#include "scenario/document/value_marks.h"
#include "scenario/document/yaml_extent.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_writer.h"

namespace orrery {

namespace {

constexpr std::size_t kNoOffset = std::string::npos;
constexpr std::size_t kEditedWidth = 118;

template <class Node>
Node* yaml_child(Node& node, const std::string& key) {
  if (auto* entry = node.find(key)) return &entry->value;
  for (std::size_t i = 0; i < node.items.size(); ++i)
    if (std::to_string(i) == key) return &node.items[i];
  return nullptr;
}

bool is_absent(const YamlNode& node) { return node.is_none() || node.kind == YamlNode::Kind::nothing; }

bool is_same_yaml(const YamlNode& a, const YamlNode& b) {
  const auto is_in_b = [&](const YamlEntry& entry) {
    const YamlEntry* other = b.find(entry.key);
    return other != nullptr && is_same_yaml(entry.value, other->value);
  };
  return a.kind == b.kind && a.text == b.text && a.entries.size() == b.entries.size() &&
         std::ranges::all_of(a.entries, is_in_b) && std::ranges::equal(a.items, b.items, is_same_yaml);
}

// "sync: 5ms", or "disk: { sync: 5ms }" if the keys above it are missing too.
std::string nested_entry(const YamlPath& path, std::size_t from, const std::string& yaml) {
  std::string entry = fmt::format("{}: {}", scalar_yaml(path.back()), yaml);
  for (std::size_t i = path.size() - 1; i > from; --i)
    entry = fmt::format("{}: {{ {} }}", scalar_yaml(path[i - 1]), entry);
  return entry;
}

std::string block_entry(const YamlEntry& entry, std::string_view line_break) {
  YamlNode alone = empty_map();
  alone.entries.push_back(entry);
  const std::string text = document_yaml(alone);
  std::string block;
  for (std::size_t at = text.find_first_not_of('\n'); at + 1 < text.size(); ++at)
    text[at] == '\n' ? void(block += line_break) : block.push_back(text[at]);
  return block;
}

class YamlEditor {
 public:
  YamlEditor(std::string text, const YamlPath& path)
      : text_(std::move(text)), path_(path), newline_(text_.find("\r\n") == kNoOffset ? "\n" : "\r\n") {}

  // Each change needs a successful find() first.
  bool find() {
    // Each round but the last writes out one shared node of the path.
    for (std::size_t round = 0; round <= 2 * path_.size() + 1; ++round) {
      root_ = parse_map(text_);
      if (!root_) break;
      if (descend(*root_)) return true;
    }
    return false;
  }
  const std::string& text() const { return text_; }

  void remove_key() { remove(slots_.back(), slots_[slots_.size() - 2]); }

  void rename(const std::string& key) {
    text_.replace(slots_.back().key, slots_.back().from - 1 - slots_.back().key, scalar_yaml(key));
  }

  void set(const std::string& yaml) {
    if (is_found())
      replace(slots_.back(), yaml);
    else
      add(slots_.back(), nested_entry(path_, slots_.size() - 1, yaml));
    text_ = without_mark(text_, path_);
  }

  // To a list at the top level: `lines` in block style, `flow` inside brackets.
  void append(const std::vector<std::string>& lines, const std::string& flow) {
    const Slot& slot = slots_.back();
    const auto item = [&](std::size_t column) {
      const std::string start = newline_ + std::string(column, ' ');
      return fmt::format("{}- {}", start, fmt::join(lines, start + "  "));
    };
    const std::size_t column = column_of(slot.key);
    if (!is_found() && !is_bracketed(slot))
      add_in_block(slot, fmt::format("{}{:{}}{}:{}", newline_, "", column, scalar_yaml(path_[0]), item(column + 2)));
    else if (slot.node->is_list() && is_bracketed(slot))
      add_in_brackets(slot, flow);
    else if (slot.node->is_list() || (slot.value.is_empty() && !slot.is_in_brackets))
      text_.insert(line_end(text_, slot.value.end),
                   item(slot.node->is_list() ? column_of(slot.value.begin) : column + 2));
    else
      set(fmt::format("[{}]", flow));
  }

  void insert(std::size_t position, const YamlEntry& entry) {
    const Slot& parent = slots_.back();
    const YamlNode& node = *parent.node;
    const std::string value = flow_yaml(entry.value),
                      flow = node.is_map() ? nested_entry({entry.key}, 0, value) : value;
    const std::size_t next = position < node.entries.size() ? offset_of(node.entries[position].key_place)
                             : position < node.items.size() ? offset_of(node.items[position].place)
                                                            : kNoOffset;
    if (is_bracketed(parent)) {
      // A new line would take the mark away from the earlier values.
      const std::size_t width = has_mark_after(parent.value.end) ? kNoOffset : kEditedWidth;
      next == kNoOffset ? add_in_brackets(parent, flow, width) : void(text_.insert(next, flow + ", "));
      YamlPath added = path_;
      added.push_back(node.is_map() ? entry.key : std::to_string(position));
      text_ = without_mark(text_, added);
      return;
    }
    const std::string indentation(column_of(parent.value.begin), ' ');
    const std::string block = node.is_map() ? block_entry(entry, newline_ + indentation) : "- " + flow;
    if (next == kNoOffset) return add_in_block(parent, block);
    text_.insert(above_comments(next), indentation + block + newline_);
  }

 private:
  // A node of the path, and its place in the text.
  struct Slot {
    const YamlNode* node;
    std::size_t key;   // where its key begins; of the root and of an item, where it begins itself
    std::size_t from;  // behind the colon
    YamlExtent value;
    bool is_in_brackets;
  };

  bool is_found() const { return slots_.size() > path_.size(); }
  std::size_t offset_of(Place place) const {
    std::size_t line = 0;
    for (int at = 1; at < place.line; ++at) line = std::min(text_.find('\n', line), text_.size() - 1) + 1;
    return std::min(line + static_cast<std::size_t>(place.column - 1), text_.size());
  }
  std::size_t column_of(std::size_t offset) const { return offset - line_begin(text_, offset); }
  bool is_bracketed(const Slot& slot) const {
    return !slot.value.is_empty() && (text_[slot.value.begin] == '{' || text_[slot.value.begin] == '[');
  }

  bool has_mark_after(std::size_t offset) const {
    const std::string_view rest = std::string_view(text_).substr(offset, line_end(text_, offset) - offset);
    const std::size_t hash = rest.find('#');
    return hash != kNoOffset && after_mark(rest.substr(hash)) != rest.substr(hash);
  }

  // The start of the line, or of the comment lines directly above it.
  std::size_t above_comments(std::size_t offset) const {
    std::size_t line = line_begin(text_, offset);
    while (line > 0 && text_[text_.find_first_not_of(' ', line_begin(text_, line - 1))] == '#')
      line = line_begin(text_, line - 1);
    return line;
  }

  Slot slot_of_item(const YamlNode& node, bool is_in_brackets) const {
    const std::size_t at = offset_of(node.place);
    return {&node, at, at, is_in_brackets ? flow_extent(text_, at) : block_extent(text_, at, column_of(at)),
            is_in_brackets};
  }

  Slot slot_of_entry(const YamlEntry& entry, bool is_in_brackets) const {
    const std::size_t key = offset_of(entry.key_place);
    const std::size_t behind =
        text_[key] == '"' || text_[key] == '\'' ? quoted_end(text_, key) : key + entry.key.size();
    const std::size_t from = std::min(text_.find(':', behind), text_.size() - 1) + 1;
    return {&entry.value, key, from,
            is_in_brackets ? flow_extent(text_, from) : block_extent(text_, from, column_of(key) + 1), is_in_brackets};
  }

  // Fills slots_ as far as the text has the path. False if it had to change the text first.
  bool descend(const YamlNode& root) {
    slots_ = {slot_of_item(root, false)};
    for (const std::string& key : path_) {
      const Slot parent = slots_.back();
      const YamlNode* node = yaml_child(*parent.node, key);
      if (node == nullptr) break;
      const YamlEntry* entry = parent.node->find(key);
      if (entry != nullptr && offset_of(entry->key_place) < parent.value.begin) {
        add(parent, fmt::format("{}: {}", scalar_yaml(key), flow_yaml(*node)));  // it came through <<
        return false;
      }
      const bool is_in_brackets = parent.is_in_brackets || is_bracketed(parent);
      const Slot& slot = slots_.emplace_back(entry != nullptr ? slot_of_entry(*entry, is_in_brackets)
                                                              : slot_of_item(*node, is_in_brackets));
      const char first = slot.value.is_empty() ? ' ' : text_[slot.value.begin];
      if (first == '*') replace(slot, flow_yaml(*node));
      if (first == '&') dissolve_anchor(slot);
      if (first == '*' || first == '&') return false;
    }
    return true;
  }

  void dissolve_anchor(const Slot& slot) {
    const std::size_t begin = slot.value.begin, end = std::min(text_.find_first_of(" \t\r\n", begin), text_.size());
    const std::string alias = "*" + text_.substr(begin + 1, end - begin - 1), value = flow_yaml(*slot.node);
    for (std::size_t at = text_.find(alias, end); at != kNoOffset; at = text_.find(alias, at + 1)) {
      const std::size_t line = line_begin(text_, at), behind = at + alias.size();
      const bool is_whole = behind == text_.size() || std::string_view(" \t\r\n,]}").find(text_[behind]) != kNoOffset;
      const bool is_comment = std::string_view(text_).substr(line, at - line).find('#') != kNoOffset;
      if (is_whole && !is_comment) text_.replace(at, alias.size(), value);
    }
    const std::size_t from = text_[begin - 1] == ' ' ? begin - 1 : begin;
    text_.erase(from, end - from);
  }

  // Comments inside a value that is gone move to lines of their own above its key.
  void keep_above(std::size_t key, const std::vector<std::string>& comments) {
    const std::size_t line = line_begin(text_, key);
    const std::string indentation(std::min(text_.find_first_not_of(' ', line), key) - line, ' ');
    std::string lines;
    for (const std::string& comment : comments)
      if (!after_mark(comment).empty()) lines.append(indentation).append(after_mark(comment)).append(newline_);
    text_.insert(line, lines);
  }

  void replace(const Slot& slot, const std::string& yaml) {
    const bool is_on_key_line = !slot.value.is_empty() && slot.value.begin <= line_end(text_, slot.from);
    const std::size_t begin = is_on_key_line ? slot.value.begin : slot.from;
    text_.replace(begin, slot.value.end - begin, is_on_key_line ? yaml : " " + yaml);
    keep_above(slot.key, slot.value.comments);
  }

  void add(const Slot& map, const std::string& entry) {
    if (map.value.is_empty() && !map.is_in_brackets) {
      text_.insert(line_end(text_, map.from), newline_ + std::string(column_of(map.key) + 2, ' ') + entry);
    } else if (!map.node->is_map()) {
      replace(map, fmt::format("{{ {} }}", entry));
    } else if (is_bracketed(map)) {
      add_in_brackets(map, entry);
    } else {
      add_in_block(map, entry);
    }
  }

  // Below the first entry in the brackets, unless that leaves little room.
  std::size_t continuation_column(std::size_t inside) const {
    const std::size_t first = column_of(text_.find_first_not_of(" \r\n", inside));
    return first <= kEditedWidth / 3 ? first : column_of(text_.find_first_not_of(" -", line_begin(text_, inside))) + 4;
  }

  // An entry that would end beyond `width` starts a new line.
  void add_in_brackets(const Slot& map, const std::string& entry, std::size_t width = kNoOffset) {
    const std::size_t inside = map.value.begin + 1;
    std::size_t last = inside;
    for (std::size_t at = inside; at < map.value.end;) {
      const YamlExtent one = flow_extent(text_, at);
      if (!one.is_empty()) last = one.end;
      at = one.stop + 1;
    }
    std::string before = last != inside ? ", " : text_[last] == ']' ? "" : " ";
    if (last != inside && column_of(last) + entry.size() > width)
      before = fmt::format(",{}{:{}}", newline_, "", continuation_column(inside));
    text_.insert(last, fmt::format("{}{}{}", before, entry, last == inside && text_[last] == '}' ? " " : ""));
  }

  void add_in_block(const Slot& map, const std::string& entry) {
    const std::size_t column = column_of(map.value.begin);
    std::size_t end = line_end(text_, map.value.end);
    // Comments that are indented further belong to the last entry.
    while (true) {
      const std::size_t line = text_.find('\n', end) + 1, first = text_.find_first_not_of(' ', line);
      if (line == 0 || first == kNoOffset || text_[first] != '#' || first - line <= column) break;
      end = line_end(text_, first);
    }
    text_.insert(end, newline_ + std::string(column, ' ') + entry);
  }

  void remove(const Slot& slot, const Slot& map) {
    if (map.node->entries.size() + map.node->items.size() == 1) return replace(map, map.node->is_list() ? "[]" : "{}");
    if (slot.is_in_brackets) return remove_in_brackets(slot, map);
    const std::size_t line = line_begin(text_, slot.key), end = line_end(text_, slot.value.end);
    std::vector<std::string> comments = slot.value.comments;
    if (const std::size_t hash = text_.find('#', slot.value.end); hash < end)
      comments.push_back(text_.substr(hash, end - hash));
    std::string kept;
    const std::size_t indentation = text_.find_first_not_of(' ', line) - line;
    for (const std::string& comment : comments)
      if (!after_mark(comment).empty()) kept.append(indentation, ' ').append(after_mark(comment)).append(newline_);
    text_.replace(line, std::min(text_.find('\n', end), text_.size() - 1) + 1 - line, kept);
  }

  void remove_in_brackets(const Slot& slot, const Slot& map) {
    std::size_t begin = slot.key, end = slot.value.end;
    if (text_[slot.value.stop] == ',') {
      const std::size_t comma = slot.value.stop, next = text_.find_first_not_of(' ', comma + 1);
      text_.erase(comma, text_[next] == '#' ? 1 : next - comma);
    } else if (const std::size_t before = text_.find_last_not_of(' ', begin - 1);
               before > map.value.begin && text_[before] == ',') {
      begin = before;
    }
    text_.erase(begin, end - begin);
    keep_above(begin, slot.value.comments);
  }

  std::string text_;
  const YamlPath& path_;
  const std::string newline_;
  std::optional<YamlNode> root_;
  std::vector<Slot> slots_;  // the root first
};

template <class Change>
EditedText checked_edit(const std::string& text, const YamlPath& path, const YamlNode& intended, const Change& change) {
  if (YamlEditor editor(text, path); editor.find()) {
    change(editor);
    if (const auto root = parse_map(editor.text()); root && is_same_yaml(*root, intended))
      return is_json(text) ? repaired_json(editor.text()) : editor.text();
  }
  return tl::unexpected(fmt::format("{} cannot be changed on its own: edit it in the text", fmt::join(path, ".")));
}

constexpr std::string_view kNotYaml = "the text is not valid YAML: fix its errors first";

}  // namespace

EditedText with_yaml_value(const std::string& text, const YamlPath& path, const std::string& yaml) {
  std::optional<YamlNode> intended = parse_map(text);
  if (!intended) return tl::unexpected(std::string(kNotYaml));
  const std::optional<YamlNode> value = parse_map("value: " + yaml);
  if (!value || value->entries.size() != 1)
    return tl::unexpected(fmt::format("{}: '{}' is not one YAML value", path.back(), yaml));
  YamlNode* node = &*intended;
  for (const std::string& key : path) {
    if (yaml_child(*node, key) == nullptr) {
      if (!node->is_map() && !is_absent(*node))
        return tl::unexpected(fmt::format("{} cannot be added: its parent is not a map", fmt::join(path, ".")));
      if (!node->is_map()) *node = empty_map();
      node->entries.push_back({key, {}, {}});
    }
    node = yaml_child(*node, key);
  }
  *node = value->entries.front().value;
  // A plain text with a comma, say, needs quotes inside brackets.
  const std::string written = is_json(text) || (node->is_text() && !node->is_quoted) ? flow_yaml(*node) : yaml;
  return checked_edit(text, path, *intended, [&](YamlEditor& editor) { editor.set(written); });
}

EditedText without_yaml_key(const std::string& text, const YamlPath& path) {
  std::optional<YamlNode> intended = parse_map(text);
  if (!intended) return tl::unexpected(std::string(kNotYaml));
  if (yaml_at(*intended, path) == nullptr) return text;
  YamlNode* map = &*intended;
  for (std::size_t i = 0; i + 1 < path.size(); ++i) map = yaml_child(*map, path[i]);
  if (map->is_list()) map->items.erase(map->items.begin() + (yaml_child(*map, path.back()) - map->items.data()));
  erase(*map, path.back());
  // A mark that also belongs to other values stays as it is, so no line is split.
  const std::string unmarked = without_mark(text, path);
  const bool is_split = std::ranges::count(unmarked, '\n') != std::ranges::count(text, '\n');
  return checked_edit(is_split ? text : unmarked, path, *intended, [](YamlEditor& editor) { editor.remove_key(); });
}

EditedText with_yaml_key(const std::string& text, const YamlPath& path, const std::string& key) {
  std::optional<YamlNode> intended = parse_map(text);
  if (!intended) return tl::unexpected(std::string(kNotYaml));
  if (yaml_at(*intended, path) == nullptr) return text;
  YamlNode* map = &*intended;
  for (std::size_t i = 0; i + 1 < path.size(); ++i) map = yaml_child(*map, path[i]);
  if (YamlEntry* entry = map->find(path.back())) entry->key = key;
  return checked_edit(text, path, *intended, [&](YamlEditor& editor) { editor.rename(key); });
}

EditedText with_yaml_item(const std::string& text, const std::string& key, const YamlNode& item, ItemStyle style) {
  std::optional<YamlNode> intended = parse_map(text);
  if (!intended) return tl::unexpected(std::string(kNotYaml));
  const YamlNode* list = child(*intended, key);
  if (list == nullptr || is_absent(*list)) put(*intended, key, list_node({}));
  const std::string flow = flow_yaml(item);
  intended->find(key)->value.items.push_back(value_node(flow));
  std::vector<std::string> lines;
  if (style == ItemStyle::line_per_key)
    for (const YamlEntry& entry : item.entries) lines.push_back(nested_entry({entry.key}, 0, flow_yaml(entry.value)));
  if (lines.empty()) lines = {flow};
  return checked_edit(text, {key}, *intended, [&](YamlEditor& editor) { editor.append(lines, flow); });
}

EditedText with_yaml_entry(const std::string& text, const YamlPath& path, std::size_t position,
                           const YamlEntry& entry) {
  std::optional<YamlNode> intended = parse_map(text);
  if (!intended) return tl::unexpected(std::string(kNotYaml));
  YamlNode* parent = &*intended;
  for (std::size_t i = 0; i < path.size() && parent != nullptr; ++i) parent = yaml_child(*parent, path[i]);
  if (parent == nullptr || position > parent->items.size() + parent->entries.size())
    return tl::unexpected(fmt::format("{} has no position {}", fmt::join(path, "."), position));
  if (parent->is_list())
    parent->items.insert(parent->items.begin() + static_cast<std::ptrdiff_t>(position), entry.value);
  else
    parent->entries.push_back(entry);
  return checked_edit(text, path, *intended, [&](YamlEditor& editor) { editor.insert(position, entry); });
}

const YamlNode* yaml_at(const YamlNode& root, const YamlPath& path) {
  const YamlNode* node = &root;
  for (std::size_t i = 0; i < path.size() && node != nullptr; ++i) node = yaml_child(*node, path[i]);
  return node;
}

}  // namespace orrery
