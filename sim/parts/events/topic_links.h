// Rules for the topics that a consumer reads and writes.
#pragma once

#include <string>

#include "parts/kit/system_graph.h"

namespace orrery {

// For NodeKind::misfit. Empty if `subscribes_to`, `publishes_to` and `dead_letters_to` name different topics, and no
// call publishes to the topic that the group consumes.
std::string topic_clash(const GroupSpec& consumer);

}  // namespace orrery
