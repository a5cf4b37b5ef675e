// Opens the scenario inside a run file, a results database or a frozen exercise, even if this version refuses one of
// its settings. A key marks such a scenario, so the mark stays with every copy of it.
#pragma once

#include <string>
#include <string_view>

#include "scenario/loader.h"

namespace orrery {

inline constexpr std::string_view kStoredKey = "x-stored";

// Adds kStoredKey if the text, with these options, needs it. It reads no other file.
std::string stored_text(std::string text, const LoadOptions& options = {});

}  // namespace orrery
