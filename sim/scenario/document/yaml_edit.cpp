#include "scenario/document/yaml_edit.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "scenario/document/yaml_extent.h"

namespace orrery::gui {

namespace {

constexpr std::size_t kNoOffset = std::string::npos;

template <class Node>
Node* yamlChild(Node& node, const std::string& key) {
  if (auto* entry = node.find(key)) return &entry->value;
  for (std::size_t i = 0; i < node.items.size(); ++i)
    if (std::to_string(i) == key) return &node.items[i];
  return nullptr;
}

bool isSameYaml(const YamlNode& a, const YamlNode& b) {
  const auto isInB = [&](const YamlEntry& entry) {
    const YamlEntry* other = b.find(entry.key);
    return other != nullptr && isSameYaml(entry.value, other->value);
  };
  return a.kind == b.kind && a.text == b.text && a.entries.size() == b.entries.size() &&
         std::ranges::all_of(a.entries, isInB) && std::ranges::equal(a.items, b.items, isSameYaml);
}

// "sync: 5ms", or "disk: { sync: 5ms }" if the keys above it are missing too.
std::string nestedEntry(const YamlPath& path, std::size_t from, const std::string& yaml) {
  std::string entry = fmt::format("{}: {}", yamlScalar(path.back()), yaml);
  for (std::size_t i = path.size() - 1; i > from; --i)
    entry = fmt::format("{}: {{ {} }}", yamlScalar(path[i - 1]), entry);
  return entry;
}

class YamlEditor {
 public:
  YamlEditor(std::string text, const YamlPath& path)
      : text_(std::move(text)), path_(path), newline_(text_.find("\r\n") == kNoOffset ? "\n" : "\r\n") {}

  // `yaml`: null removes the key.
  std::optional<std::string> edit(const std::string* yaml) && {
    // Each round but the last writes out one shared node of the path.
    for (std::size_t round = 0; round <= 2 * path_.size() + 1; ++round) {
      const std::optional<YamlNode> root = yamlRootOf(text_);
      if (!root) break;
      if (!descend(*root)) continue;
      if (yaml == nullptr)
        remove(slots_.back(), slots_[slots_.size() - 2]);
      else if (slots_.size() > path_.size())
        replace(slots_.back(), *yaml);
      else
        add(slots_.back(), nestedEntry(path_, slots_.size() - 1, *yaml));
      return std::move(text_);
    }
    return std::nullopt;
  }

 private:
  // A node of the path, and its place in the text.
  struct Slot {
    const YamlNode* node;
    std::size_t key;   // where its key begins; of the root and of an item, where it begins itself
    std::size_t from;  // behind the colon
    YamlExtent value;
    bool isInBrackets;
  };

  std::size_t offsetOf(Place place) const {
    std::size_t line = 0;
    for (int at = 1; at < place.line; ++at) line = std::min(text_.find('\n', line), text_.size() - 1) + 1;
    return std::min(line + static_cast<std::size_t>(place.column - 1), text_.size());
  }
  std::size_t columnOf(std::size_t offset) const { return offset - lineBegin(text_, offset); }
  bool isBracketed(const Slot& slot) const {
    return !slot.value.isEmpty() && (text_[slot.value.begin] == '{' || text_[slot.value.begin] == '[');
  }

  Slot slotOfItem(const YamlNode& node, bool isInBrackets) const {
    const std::size_t at = offsetOf(node.place);
    return {&node, at, at, isInBrackets ? flowExtent(text_, at) : blockExtent(text_, at, columnOf(at)), isInBrackets};
  }

  Slot slotOfEntry(const YamlEntry& entry, bool isInBrackets) const {
    const std::size_t key = offsetOf(entry.key_place);
    const std::size_t behind = text_[key] == '"' || text_[key] == '\'' ? quotedEnd(text_, key) : key + entry.key.size();
    const std::size_t from = std::min(text_.find(':', behind), text_.size() - 1) + 1;
    return {&entry.value, key, from,
            isInBrackets ? flowExtent(text_, from) : blockExtent(text_, from, columnOf(key) + 1), isInBrackets};
  }

  // Fills slots_ as far as the text has the path. False if it had to change the text first.
  bool descend(const YamlNode& root) {
    slots_ = {slotOfItem(root, false)};
    for (const std::string& key : path_) {
      const Slot parent = slots_.back();
      const YamlNode* node = yamlChild(*parent.node, key);
      if (node == nullptr) break;
      const YamlEntry* entry = parent.node->find(key);
      if (entry != nullptr && offsetOf(entry->key_place) < parent.value.begin) {
        add(parent, fmt::format("{}: {}", yamlScalar(key), flowYaml(*node)));  // it came through <<
        return false;
      }
      const bool isInBrackets = parent.isInBrackets || isBracketed(parent);
      const Slot& slot =
          slots_.emplace_back(entry != nullptr ? slotOfEntry(*entry, isInBrackets) : slotOfItem(*node, isInBrackets));
      const char first = slot.value.isEmpty() ? ' ' : text_[slot.value.begin];
      if (first == '*') replace(slot, flowYaml(*node));
      if (first == '&') dissolveAnchor(slot);
      if (first == '*' || first == '&') return false;
    }
    return true;
  }

  void dissolveAnchor(const Slot& slot) {
    const std::size_t begin = slot.value.begin, end = std::min(text_.find_first_of(" \t\r\n", begin), text_.size());
    const std::string alias = "*" + text_.substr(begin + 1, end - begin - 1), value = flowYaml(*slot.node);
    for (std::size_t at = text_.find(alias, end); at != kNoOffset; at = text_.find(alias, at + 1)) {
      const std::size_t line = lineBegin(text_, at), behind = at + alias.size();
      const bool isWhole = behind == text_.size() || std::string_view(" \t\r\n,]}").find(text_[behind]) != kNoOffset;
      const bool isComment = std::string_view(text_).substr(line, at - line).find('#') != kNoOffset;
      if (isWhole && !isComment) text_.replace(at, alias.size(), value);
    }
    const std::size_t from = text_[begin - 1] == ' ' ? begin - 1 : begin;
    text_.erase(from, end - from);
  }

  // Comments inside a value that is gone move to lines of their own above its key.
  void keepAbove(std::size_t key, const std::vector<std::string>& comments) {
    const std::size_t line = lineBegin(text_, key);
    const std::string indentation(std::min(text_.find_first_not_of(' ', line), key) - line, ' ');
    std::string lines;
    for (const std::string& comment : comments) lines.append(indentation).append(comment).append(newline_);
    text_.insert(line, lines);
  }

  void replace(const Slot& slot, const std::string& yaml) {
    const bool isOnKeyLine = !slot.value.isEmpty() && slot.value.begin <= lineEnd(text_, slot.from);
    const std::size_t begin = isOnKeyLine ? slot.value.begin : slot.from;
    text_.replace(begin, slot.value.end - begin, isOnKeyLine ? yaml : " " + yaml);
    keepAbove(slot.key, slot.value.comments);
  }

  void add(const Slot& map, const std::string& entry) {
    if (map.value.isEmpty() && !map.isInBrackets) {
      text_.insert(lineEnd(text_, map.from), newline_ + std::string(columnOf(map.key) + 2, ' ') + entry);
    } else if (!map.node->is_map()) {
      replace(map, fmt::format("{{ {} }}", entry));
    } else if (isBracketed(map)) {
      addInBrackets(map, entry);
    } else {
      addInBlock(map, entry);
    }
  }

  void addInBrackets(const Slot& map, const std::string& entry) {
    const std::size_t inside = map.value.begin + 1;
    std::size_t last = inside;
    for (std::size_t at = inside; at < map.value.end;) {
      const YamlExtent one = flowExtent(text_, at);
      if (!one.isEmpty()) last = one.end;
      at = one.stop + 1;
    }
    text_.insert(last, last != inside ? ", " + entry : text_[last] == '}' ? fmt::format(" {} ", entry) : " " + entry);
  }

  void addInBlock(const Slot& map, const std::string& entry) {
    const std::size_t column = columnOf(map.value.begin);
    std::size_t end = lineEnd(text_, map.value.end);
    // Comments that are indented further belong to the last entry.
    while (true) {
      const std::size_t line = text_.find('\n', end) + 1, first = text_.find_first_not_of(' ', line);
      if (line == 0 || first == kNoOffset || text_[first] != '#' || first - line <= column) break;
      end = lineEnd(text_, first);
    }
    text_.insert(end, newline_ + std::string(column, ' ') + entry);
  }

  void remove(const Slot& slot, const Slot& map) {
    if (map.node->entries.size() == 1) return replace(map, "{}");
    if (slot.isInBrackets) return removeInBrackets(slot, map);
    const std::size_t line = lineBegin(text_, slot.key), end = lineEnd(text_, slot.value.end);
    std::vector<std::string> comments = slot.value.comments;
    if (const std::size_t hash = text_.find('#', slot.value.end); hash < end)
      comments.push_back(text_.substr(hash, end - hash));
    std::string kept;
    for (const std::string& comment : comments) kept.append(slot.key - line, ' ').append(comment).append(newline_);
    text_.replace(line, std::min(text_.find('\n', end), text_.size() - 1) + 1 - line, kept);
  }

  void removeInBrackets(const Slot& slot, const Slot& map) {
    std::size_t begin = slot.key, end = slot.value.end;
    if (text_[slot.value.stop] == ',') {
      const std::size_t comma = slot.value.stop, next = text_.find_first_not_of(' ', comma + 1);
      text_.erase(comma, text_[next] == '#' ? 1 : next - comma);
    } else if (const std::size_t before = text_.find_last_not_of(' ', begin - 1);
               before > map.value.begin && text_[before] == ',') {
      begin = before;
    }
    text_.erase(begin, end - begin);
    keepAbove(begin, slot.value.comments);
  }

  std::string text_;
  const YamlPath& path_;
  const std::string newline_;
  std::vector<Slot> slots_;  // the root first
};

EditedText checkedEdit(const std::string& text, const YamlPath& path, const std::string* yaml,
                       const YamlNode& intended) {
  std::optional<std::string> edited = YamlEditor(text, path).edit(yaml);
  if (edited)
    if (const auto root = yamlRootOf(*edited); root && isSameYaml(*root, intended)) return *std::move(edited);
  return tl::unexpected(fmt::format("{} cannot be changed on its own: edit it in the text", fmt::join(path, ".")));
}

constexpr std::string_view kNotYaml = "the text is not valid YAML: fix its errors first";

}  // namespace

EditedText withYamlValue(const std::string& text, const YamlPath& path, const std::string& yaml) {
  std::optional<YamlNode> intended = yamlRootOf(text);
  if (!intended) return tl::unexpected(std::string(kNotYaml));
  const std::optional<YamlNode> value = yamlRootOf("value: " + yaml);
  if (!value || value->entries.size() != 1)
    return tl::unexpected(fmt::format("{}: '{}' is not one YAML value", path.back(), yaml));
  YamlNode* node = &*intended;
  for (const std::string& key : path) {
    if (yamlChild(*node, key) == nullptr) {
      if (!node->is_map() && !node->is_none() && node->kind != YamlNode::Kind::nothing)
        return tl::unexpected(fmt::format("{} cannot be added: its parent is not a map", fmt::join(path, ".")));
      if (!node->is_map()) *node = empty_map();
      node->entries.push_back({key, {}, {}});
    }
    node = yamlChild(*node, key);
  }
  *node = value->entries.front().value;
  // A plain text with a comma, say, needs quotes inside brackets.
  const std::string written = node->is_text() && !node->is_quoted ? yamlScalar(node->text) : yaml;
  return checkedEdit(text, path, &written, *intended);
}

EditedText withoutYamlKey(const std::string& text, const YamlPath& path) {
  std::optional<YamlNode> intended = yamlRootOf(text);
  if (!intended) return tl::unexpected(std::string(kNotYaml));
  if (yamlAt(*intended, path) == nullptr) return text;
  YamlNode* map = &*intended;
  for (std::size_t i = 0; i + 1 < path.size(); ++i) map = yamlChild(*map, path[i]);
  std::erase_if(map->entries, [&](const YamlEntry& entry) { return entry.key == path.back(); });
  return checkedEdit(text, path, nullptr, *intended);
}

std::optional<YamlNode> yamlRootOf(const std::string& text) {
  Reporter quiet;
  quiet.add_source("", text);
  std::optional<YamlNode> root = parse_yaml(text, quiet);
  if (root && !root->is_map()) root.reset();
  return root;
}

const YamlNode* yamlAt(const YamlNode& root, const YamlPath& path) {
  const YamlNode* node = &root;
  for (std::size_t i = 0; i < path.size() && node != nullptr; ++i) node = yamlChild(*node, path[i]);
  return node;
}

std::string yamlScalar(std::string_view text) {
  const auto isControl = [](char c) { return static_cast<unsigned char>(c) < ' '; };
  const bool isPlain = !text.empty() && text.find_first_of(",:#[]{}\"'?") == std::string_view::npos &&
                       std::string_view("&*!|>%@`~ ").find(text.front()) == std::string_view::npos &&
                       !text.starts_with("- ") && text != "-" && text != "null" && text != "Null" && text != "NULL" &&
                       text.back() != ' ' && std::ranges::none_of(text, isControl);
  if (isPlain) return std::string(text);
  std::string quoted = "\"";
  for (const char c : text) {
    if (c == '"' || c == '\\') quoted += '\\';
    if (isControl(c))
      quoted += fmt::format("\\x{:02x}", static_cast<int>(c));
    else
      quoted += c;
  }
  return quoted + '"';
}

std::string flowYaml(const YamlNode& node) {
  if (node.is_text()) return node.is_quoted && node.text == "none" ? "\"none\"" : yamlScalar(node.text);
  std::vector<std::string> parts;
  parts.reserve(node.items.size() + node.entries.size());
  for (const YamlNode& item : node.items) parts.push_back(flowYaml(item));
  for (const YamlEntry& entry : node.entries)
    parts.push_back(fmt::format("{}: {}", yamlScalar(entry.key), flowYaml(entry.value)));
  if (node.is_list()) return fmt::format("[{}]", fmt::join(parts, ", "));
  if (!node.is_map()) return "null";
  return parts.empty() ? "{}" : fmt::format("{{ {} }}", fmt::join(parts, ", "));
}

}  // namespace orrery::gui
