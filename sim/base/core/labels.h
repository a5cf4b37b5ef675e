// The rules for the names that a scenario's author chooses.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "base/core/value_text.h"

namespace orrery {

inline constexpr std::size_t kLabelBytesMax = 200;

// The name of an operation or an event, or a group's `label`: one line of UTF-8 without control characters, and with no
// space at either end.
Read<std::string> read_label(std::string_view text);
// A label without spaces or commas, which separate the topics of a list. It is not `none`.
Read<std::string> read_topic_name(std::string_view text);

// Selectors use this word, so no group can have it as its name.
bool is_selector_word(std::string_view text);
// A valid name for a group: cart-default for `cart.default`, redis1 for `redis-1`. Two texts can give the same name.
std::string group_name_for(std::string_view text);

}  // namespace orrery
