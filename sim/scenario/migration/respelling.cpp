#include "scenario/migration/respelling.h"

#include <algorithm>

#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_patch.h"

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

EditedText Respelling::applied_to(const std::string& source, YamlNode wanted) const {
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
    // An escape or an anchor before the word misleads place_within(). with_tree() then writes the whole value.
    if (part.starts_with(one.text[one.offset]) && part.ends_with(one.text[one.offset + one.length - 1]))
      edits.push_back({part, one.replacement});
  }
  std::string text = with_changes(source, std::move(edits));
  if (!parse_map(text)) text = source;
  // A user's own top-level key changes only through an anchor, together with the uses of that anchor.
  const YamlNode respelt = parse_map(text).value_or(empty_map());
  for (YamlEntry& entry : wanted.entries)
    if (const YamlNode* own = child(respelt, entry.key); own != nullptr && entry.key.starts_with("x-"))
      entry.value = *own;
  return with_tree(text, wanted);
}

}  // namespace orrery::migration
