// The comparison of two runs, as the page receives it.
#pragma once

#include <string>

#include "web/handlers.h"

namespace orrery::web {

// The request's `trace` is the other run file.
Json comparison_json(const Json& request, const std::string& shown_path);

}  // namespace orrery::web
