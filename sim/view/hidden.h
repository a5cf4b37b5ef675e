// What is not drawn, by the names of groups and messages as a scenario's `show.hide` has them; "heartbeat" means every
// keep-alive.
#pragma once

#include <set>
#include <string>

#include "base/core/message.h"
#include "run/run_file/run_file.h"

namespace orrery::view {

using Hidden = std::set<std::string>;

inline bool hides(const Hidden& hidden, const run_file::RunFile& file, NodeId node) {
  const auto& nodes = file.info().nodes;
  return index(node) >= nodes.size() || hidden.contains(nodes[index(node)].group);
}
inline bool hides(const Hidden& hidden, const run_file::RunFile& file, NameId message, MessageLook look) {
  return !hidden.empty() && (hidden.contains(std::string(file.name(message))) ||
                             (look == MessageLook::keep_alive && hidden.contains("heartbeat")));
}

}  // namespace orrery::view
