// Assembles handlers into the groups of a scenario.
#pragma once

#include <vector>

#include "bridges/trace_import/model/draft.h"
#include "bridges/trace_import/model/handlers.h"

namespace orrery::trace_import::model {

std::vector<DraftGroup> draft_groups(const Recording& recording, const Limits& limits, const Operations& operations,
                                     Handlers handlers);

}  // namespace orrery::trace_import::model
