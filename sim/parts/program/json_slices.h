// Takes valid JSON apart without converting it, so that a message body or a stored value reaches the program exactly as
// the program wrote it: with the order of its keys and all digits of its numbers.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace orrery::program {

inline constexpr int kMaxJsonDepth = 64;

// The elements of an array, or the keys and values of an object in turn. Nothing if they nest deeper than allowed.
std::optional<std::vector<std::string_view>> json_parts(std::string_view json);

// The text of a JSON string; any other value as it is written.
std::string json_text(std::string_view json);
std::string json_string(std::string_view text);

}  // namespace orrery::program
