// What a run is and what happened in it: its nodes, narration, verdicts and result.
#pragma once

#include <span>

#include "view/page/source.h"
#include "view/page/tables.h"

namespace orrery::page {

// `all` are the runs of the page, including `source`. Its label tells it from them, and its result may cite them.
Json story_json(const Source& source, std::span<const Source> all);

// What distinguishes the run from the others.
std::string label_of(const Source& source, std::span<const Source> all);

}  // namespace orrery::page
