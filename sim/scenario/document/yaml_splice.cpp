#include "scenario/document/yaml_splice.h"

#include <algorithm>
#include <optional>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/core/check.h"
#include "scenario/document/value_marks.h"
#include "scenario/document/yaml_extent.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_writer.h"

namespace orrery {

namespace {

constexpr std::size_t kNoOffset = std::string::npos;
constexpr std::size_t kEditedWidth = 118;

std::string flow_entry(const std::string& key, const YamlNode& value) {
  return fmt::format("{}: {}", scalar_yaml(key), flow_yaml(value));
}

bool is_list_of_maps(const YamlNode& node) { return !node.items.empty() && node.items.front().is_map(); }

// An item of the list at `path` takes one line. A step of a lesson has prose, so it takes one for each key.
std::string block_item(const YamlPath& path, const YamlNode& item, const std::string& line_break) {
  if (path != YamlPath{"steps"} || item.entries.empty()) return "- " + flow_yaml(item);
  std::string block;
  for (const YamlEntry& entry : item.entries)
    block += (block.empty() ? "- " : line_break + "  ") + flow_entry(entry.key, entry.value);
  return block;
}

// A long value takes several lines.
std::string block_entry(const YamlEntry& entry, std::string_view line_break) {
  YamlNode alone = empty_map();
  alone.entries.push_back(entry);
  const std::string text = document_yaml(alone);
  std::string block;
  for (std::size_t at = text.find_first_not_of('\n'); at + 1 < text.size(); ++at)
    text[at] == '\n' ? void(block += line_break) : block.push_back(text[at]);
  return block;
}

// The entries or items of the node at `path`, each after a line break.
std::string block_lines(const YamlPath& path, const YamlNode& node, const std::string& line_break) {
  std::string lines;
  for (const YamlEntry& entry : node.entries) lines += line_break + block_entry(entry, line_break);
  for (const YamlNode& item : node.items) lines += line_break + block_item(path, item, line_break);
  return lines;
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

  void remove_key() {
    ORRERY_CHECK(!path_.empty() && slots_.size() == path_.size() + 1, "a slot for each key of a path below the root");
    remove(slots_.back(), slots_[slots_.size() - 2]);
  }

  void rename(const std::string& key) {
    text_.replace(slots_.back().key, slots_.back().from - 1 - slots_.back().key, scalar_yaml(key));
  }

  void set(const YamlNode& value) {
    const Slot& slot = slots_.back();
    // Removing the last group leaves `{}`, and the next ones must not all go between those braces.
    const bool is_vacant =
        slot.value.is_empty() || (path_ == YamlPath{"system"} && slot.node->is_map() && slot.node->entries.empty());
    if (is_vacant && !slot.is_in_brackets && slot.key != slot.from &&
        (!value.entries.empty() || is_list_of_maps(value))) {
      text_.insert(line_end(text_, slot.value.end),
                   block_lines(path_, value, newline_ + std::string(column_of(slot.key) + 2, ' ')));
      text_.erase(slot.from, slot.value.end - slot.from);
      return keep_above(slot.key, slot.value.comments);
    }
    replace(slot, flow_yaml(value));
    text_ = without_mark(text_, path_);
  }

  void insert(std::size_t position, const YamlEntry& entry) {
    const Slot& parent = slots_.back();
    const YamlNode& node = *parent.node;
    const std::string flow = node.is_map() ? flow_entry(entry.key, entry.value) : flow_yaml(entry.value);
    std::size_t next = position < node.entries.size() ? offset_of(node.entries[position].key_place)
                       : position < node.items.size() ? offset_of(node.items[position].place)
                                                      : kNoOffset;
    if (next < parent.value.begin) next = kNoOffset;  // that entry came through <<
    if (is_bracketed(parent)) {
      // A new line would take the mark away from the earlier values.
      const std::size_t width = has_mark_after(parent.value.end) ? kNoOffset : kEditedWidth;
      next == kNoOffset ? add_in_brackets(parent, flow, width) : void(text_.insert(next, flow + ", "));
      YamlPath added = path_;
      added.push_back(node.is_map() ? entry.key : std::to_string(position));
      text_ = without_mark(text_, added);
      return;
    }
    const std::string indentation(column_of(parent.value.begin), ' '), line_break = newline_ + indentation;
    if (next == kNoOffset && path_.empty() && is_list_of_maps(entry.value))
      return add_in_block(parent, fmt::format("{}{}:{}", line_break, scalar_yaml(entry.key),
                                              block_lines({entry.key}, entry.value, line_break + "  ")));
    const std::string block =
        node.is_map() ? block_entry(entry, line_break) : block_item(path_, entry.value, line_break);
    if (next == kNoOffset) return add_in_block(parent, block);
    if (node.is_map() && follows_dash(next)) return void(text_.insert(next, block + line_break));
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

  // Whether a key is the first of an item in block style.
  bool follows_dash(std::size_t key) const { return text_.find_first_not_of(' ', line_begin(text_, key)) < key; }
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

  // Fills slots_. False if it had to change the text first, or if such a change has lost the path.
  bool descend(const YamlNode& root) {
    slots_ = {slot_of_item(root, false)};
    for (const std::string& key : path_) {
      const Slot parent = slots_.back();
      const YamlNode* node = yaml_at(*parent.node, {key});
      if (node == nullptr) return false;
      const YamlEntry* entry = parent.node->find(key);
      if (entry != nullptr && offset_of(entry->key_place) < parent.value.begin) {
        // It came through <<.
        const std::string own = flow_entry(key, *node);
        is_bracketed(parent) ? add_in_brackets(parent, own) : add_in_block(parent, own);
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
    // The next key takes over the item's dash.
    if (const std::size_t column = slot.key - line; map.node->is_map() && follows_dash(slot.key))
      text_.replace(line_begin(text_, offset_of(map.node->entries[1].key_place)), column, text_.substr(line, column));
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
  std::optional<YamlNode> root_;  // after find(), and until a change: the tree of text_
  std::vector<Slot> slots_;       // in that time: the root, and then one node of root_ for each key of path_
};

template <class Change>
std::string spliced(const std::string& text, const YamlPath& path, const Change& change) {
  YamlEditor editor(text, path);
  if (!editor.find()) return text;
  change(editor);
  return editor.text();
}

}  // namespace

std::string spliced_value(const std::string& text, const YamlPath& path, const YamlNode& value) {
  return spliced(text, path, [&](YamlEditor& editor) { editor.set(value); });
}

std::string spliced_key(const std::string& text, const YamlPath& path, const std::string& key) {
  return spliced(text, path, [&](YamlEditor& editor) { editor.rename(key); });
}

std::string spliced_out(const std::string& text, const YamlPath& path) {
  // A mark that also belongs to other values stays as it is, so no line is split.
  const std::string unmarked = without_mark(text, path);
  const bool is_split = std::ranges::count(unmarked, '\n') != std::ranges::count(text, '\n');
  return spliced(is_split ? text : unmarked, path, [](YamlEditor& editor) { editor.remove_key(); });
}

std::string spliced_in(const std::string& text, const YamlPath& path, std::size_t position, const YamlEntry& entry) {
  return spliced(text, path, [&](YamlEditor& editor) { editor.insert(position, entry); });
}

}  // namespace orrery
