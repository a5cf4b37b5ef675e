// JSON for what is written a million times a run.
#pragma once

#include <string>
#include <string_view>

#include "base/core/description.h"

namespace orrery::run_file {

// {"term":3,"granted":"yes","hit":["a","b"]}: whole numbers as such, all else as text; values of one name that follow
// one another are a list.
void append_json(std::string& out, const Description& description);
void append_json(std::string& out, std::string_view text);
// The reverse; empty for what is no JSON object.
Description description_from(std::string_view json);
// The value of a key in an object from append_json(), without quotes; empty if the key is missing.
std::string_view scalar_in(std::string_view details, std::string_view key);
// The same for a text that a user has chosen, such as an operation. It may contain commas, braces and quotes.
std::string label_in(std::string_view details, std::string_view key);

}  // namespace orrery::run_file
