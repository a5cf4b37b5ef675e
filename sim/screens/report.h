// Reads the JSON of a command's report. A missing member is empty, because a report is shown while it still grows.
#pragma once

#include <cstddef>
#include <string>

#include <nlohmann/json.hpp>

#include "scenario/editing/overrides.h"

namespace orrery::screens {

using Json = nlohmann::ordered_json;

// Null if there is none.
const Json& member(const Json& object, const char* key);
const Json& item(const Json& list, std::size_t position);

std::string text_in(const Json& object, const char* key);
bool flag_in(const Json& object, const char* key);
std::uint64_t count_in(const Json& object, const char* key);
// The texts of a list, with the separator between them.
std::string joined_in(const Json& object, const char* key, std::string_view separator);
Overrides overrides_in(const Json& object);

}  // namespace orrery::screens
