// The comparison of two runs, as the page receives it.
#pragma once

#include <string>

#include "apps/web/handlers.h"

namespace orrery::web {

// The request's `trace` is the other run file. It is the run before the change, unless `isAfter` is set.
Json comparison_json(const Json& request, const std::string& shown_path);

}  // namespace orrery::web
