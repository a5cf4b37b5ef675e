// Tells a list or a range of values, such as 2,4 or 1..8, from one value that looks alike, such as 150ms..300ms.
#pragma once

#include <cstddef>
#include <functional>

#include "scenario/loader.h"

namespace orrery {

// The errors of the scenario under these options; empty if it is valid.
using ErrorsOfLoad = std::function<Diagnostics(const LoadOptions&)>;

// Whether the diagnostic points into this override.
bool is_of_override(const Diagnostic& diagnostic, const std::string& path, const std::string& value);

// Whether the setting of the override at `position` refuses its value, but takes the first or last of its parts.
// The setting itself decides, so a value that a scenario accepts always stays one value.
bool has_several_values(const ErrorsOfLoad& errors_of, const LoadOptions& options, std::size_t position);

// Adds a note on --vary to the errors that such overrides cause.
Diagnostics with_vary_notes(const Diagnostics& errors, const ErrorsOfLoad& errors_of, const LoadOptions& options);

}  // namespace orrery
