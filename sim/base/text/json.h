// Parses and prints JSON. Each unit that calls the library's parse() or dump() compiles all of it again, which takes
// seconds, so this file has the only calls for ordered_json.
#pragma once

#include <string>
#include <string_view>

#include <nlohmann/json_fwd.hpp>

namespace orrery {

bool is_json(std::string_view text);
// For text that is not JSON, the result's is_discarded() is true.
nlohmann::ordered_json parse_json(std::string_view text);
// On one line unless `indent` is given. Bytes that are not UTF-8 become U+FFFD.
std::string dump_json(const nlohmann::ordered_json& json, int indent = -1);

}  // namespace orrery
