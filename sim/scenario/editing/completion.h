// What can be written at a place of a scenario's text, from the tables that validate it. The text need not be valid.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace orrery::editing {

struct Completion {
  std::string text;  // a key with its colon and a space, or a value
  std::string help;
};

struct Completions {
  std::size_t typed = 0;  // so many characters before the cursor begin each of them
  std::vector<Completion> all;
};

// `before` is the part of the text before the cursor.
Completions completionsAt(std::string_view text, std::string_view before);

}  // namespace orrery::editing
