// Assembles handlers into the groups of a scenario.
#pragma once

#include <vector>

#include "import/model/draft.h"
#include "import/model/handlers.h"

namespace orrery::tracing::model {

std::vector<DraftGroup> draft_groups(const Recording& recording, const Limits& limits, const Operations& operations,
                                     Handlers handlers);

}  // namespace orrery::tracing::model
