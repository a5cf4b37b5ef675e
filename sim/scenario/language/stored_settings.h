// Settings that an earlier version accepted. A new scenario gets an error for them, and a stored one a warning, so that
// run files, results and frozen exercises always open. scenario/stored_text.h marks a stored scenario.
#pragma once

#include <string>
#include <string_view>

#include "scenario/language/fields.h"

namespace orrery {

inline constexpr std::string_view kStoredNote = "this is accepted only in a scenario that an earlier version stored";

// An error, or a warning with kStoredNote. After a warning, the caller goes on with the value as it is given.
void refuse_unless_stored(LoadContext& load, Place place, std::string text, std::string note = {});

}  // namespace orrery
