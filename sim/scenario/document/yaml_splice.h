// The changes of a text from which with_tree() builds its result. Only yaml_patch.cpp uses them, and it checks each.
//
// They keep all comments, except for the mark of a changed value (value_marks.h). They affect no other value: an alias
// or merged key on the way is written out first, and so are the aliases of an anchor on the way.
#pragma once

#include <string>

#include "scenario/document/yaml_edit.h"

namespace orrery {

// The text must have each `path`.
std::string spliced_value(const std::string& text, const YamlPath& path, const YamlNode& value);
std::string spliced_key(const std::string& text, const YamlPath& path, const std::string& key);
std::string spliced_out(const std::string& text, const YamlPath& path);
// Inserts an entry into a map, or an item into a list, which ignores the key. `position` is from 0 to their number.
std::string spliced_in(const std::string& text, const YamlPath& path, std::size_t position, const YamlEntry& entry);

}  // namespace orrery
