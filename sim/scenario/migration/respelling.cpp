#include "scenario/migration/respelling.h"

#include <algorithm>

#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_writer.h"

namespace orrery::migration {

namespace {

std::size_t offset_in(std::string_view text, std::string_view part) {
  return static_cast<std::size_t>(part.data() - text.data());
}

std::size_t offset_of_place(std::string_view source, Place place) {
  std::size_t at = 0;
  for (int line = 1; line < place.line; ++line) at = source.find('\n', at) + 1;
  return std::min(at + static_cast<std::size_t>(place.column) - 1, source.size());
}

// Makes the changes that are not a replacement of words: added and removed keys, and the uses of an anchor that differ.
void restructure(EditedText& text, YamlPath& path, const YamlNode& node, const YamlNode& wanted) {
  if (!text || flow_yaml(node) == flow_yaml(wanted)) return;
  const std::string before = *text;
  const auto below = [&](std::string key, const YamlNode& inner, const YamlNode* wanted_inner) {
    path.push_back(std::move(key));
    if (wanted_inner != nullptr)
      restructure(text, path, inner, *wanted_inner);
    else if (text)
      text = without_yaml_key(*text, path);
    path.pop_back();
  };
  if (!node.entries.empty() && !wanted.entries.empty()) {
    for (std::size_t i = 0; i < wanted.entries.size() && text; ++i)
      if (node.find(wanted.entries[i].key) == nullptr) text = with_yaml_entry(*text, path, i, wanted.entries[i]);
    // A user's own top-level key changes only through an anchor, together with the uses of that anchor.
    for (const YamlEntry& entry : node.entries)
      if (!path.empty() || !entry.key.starts_with("x-") || wanted.find(entry.key) == nullptr)
        below(entry.key, entry.value, child(wanted, entry.key));
  } else if (!wanted.items.empty() && node.items.size() >= wanted.items.size()) {
    for (std::size_t from = 0, to = 0; from < node.items.size(); ++from) {
      const bool is_removed = node.items.size() - from > wanted.items.size() - to &&
                              (to == wanted.items.size() || flow_yaml(node.items[from]) != flow_yaml(wanted.items[to]));
      below(std::to_string(to), node.items[from], is_removed ? nullptr : &wanted.items[to]);
      if (!is_removed) ++to;
    }
  } else {
    text = with_yaml_value(before, path, flow_yaml(wanted));
    return;
  }
  // Some keys cannot be edited alone, such as a merged one. The map or list is then written as a whole.
  if (!text && !path.empty()) text = with_yaml_value(before, path, flow_yaml(wanted));
}

}  // namespace

std::string with_changes(std::string_view text, WordChanges changes) {
  std::ranges::sort(changes, {}, [](const WordChange& change) { return change.part.data(); });
  std::string result;
  std::size_t at = 0;
  for (const auto& [part, replacement] : changes) {
    const std::size_t begin = offset_in(text, part);
    if (begin < at) continue;  // the uses of an anchor repeat its changes
    result.append(text.substr(at, begin - at)).append(replacement);
    at = begin + part.size();
  }
  return result.append(text.substr(at));
}

void Respelling::change(std::string& text, Place place, WordChanges changes) {
  std::erase_if(changes, [](const WordChange& one) { return one.part.empty() || one.part == one.replacement; });
  if (changes.empty()) return;
  for (const auto& [part, replacement] : changes)
    changes_.push_back({place, text, offset_in(text, part), part.size(), replacement});
  text = with_changes(text, std::move(changes));
}

bool Respelling::change_key(const YamlNode& map, YamlEntry& entry, WordChanges changes) {
  if (const YamlEntry* other = map.find(with_changes(entry.key, changes)); other != nullptr) return other == &entry;
  change(entry.key, entry.key_place, std::move(changes));
  return true;
}

EditedText Respelling::applied_to(const std::string& source, const YamlNode& wanted) const {
  Reporter places;
  places.add_source({}, source);
  WordChanges edits;
  for (const Change& one : changes_) {
    if (one.place.line == 0) continue;
    const auto offset = [&](std::size_t at) {
      return offset_of_place(source, places.place_within(one.place, one.text, at));
    };
    const std::size_t first = offset(one.offset), last = offset(one.offset + one.length - 1);
    const std::string_view part = std::string_view(source).substr(first, last + 1 - first);
    // An escape or an anchor before the word misleads place_within(). restructure() then writes the whole value.
    if (part.starts_with(one.text[one.offset]) && part.ends_with(one.text[one.offset + one.length - 1]))
      edits.push_back({part, one.replacement});
  }
  EditedText text = with_changes(source, std::move(edits));
  if (!parse_map(*text)) text = source;
  YamlPath path;
  restructure(text, path, parse_map(*text).value_or(empty_map()), wanted);
  return text;
}

}  // namespace orrery::migration
