// An edit writes flow YAML. This turns it into JSON where the edited file was JSON, so that scripts can still read it.
#pragma once

#include <string>
#include <string_view>

namespace orrery {

// `edited` is JSON in which values were added, replaced or removed as flow YAML without comments. The rest keeps its
// spelling and layout. In a map with a line for each entry, a new entry gets its own line.
std::string repaired_json(std::string_view edited);

}  // namespace orrery
