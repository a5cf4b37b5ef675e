// Replaces words in the keys and texts of a tree, and records each change so that it can be repeated in the file.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "scenario/document/yaml_edit.h"

namespace orrery::migration {

struct WordChange {
  std::string_view part;  // a view of the text that changes
  std::string replacement;
};
using WordChanges = std::vector<WordChange>;

// Applies changes that do not overlap, in any order.
std::string with_changes(std::string_view text, WordChanges changes);

class Respelling {
 public:
  void change_text(YamlNode& node, WordChanges changes) { change(node.text, node.place, std::move(changes)); }
  // Keeps the key if `map` already has the new one, so that the reader reports the old name and no value is lost.
  bool change_key(const YamlNode& map, YamlEntry& entry, WordChanges changes);

  // The text from which the tree was parsed, edited until it has the tree `wanted`. Comments and layout remain.
  EditedText applied_to(const std::string& source, YamlNode wanted) const;

 private:
  struct Change {
    Place place;       // of the key or text
    std::string text;  // before the change
    std::size_t offset, length;
    std::string replacement;
  };

  void change(std::string& text, Place place, WordChanges changes);

  std::vector<Change> changes_;
};

}  // namespace orrery::migration
