#include "parts/sharding/leaderless/token_ring.h"

namespace orrery {

TokenRing::TokenRing(std::span<const NodeId> nodes) : nodes_(nodes.size()) {
  thread_local std::map<std::vector<NodeId>, std::weak_ptr<const Layout>> layouts;
  std::weak_ptr<const Layout>& shared = layouts[{nodes.begin(), nodes.end()}];
  layout_ = shared.lock();
  if (layout_ != nullptr) return;

  const auto layout = std::make_shared<Layout>();
  shared = layout_ = layout;
  for (const NodeId node : nodes)
    for (std::int64_t token = 0; token < kTokens; ++token) layout->places.emplace_back(hash(index(node), token), node);
  std::ranges::sort(layout->places);
  for (const ShardMap::Entry& arc : arcs()) layout->positions_owned[arc.owner] += arc.range.to - arc.range.from;
  std::erase_if(layouts, [](const auto& entry) { return entry.second.expired(); });
}

std::int64_t TokenRing::percent_of(NodeId node) const {
  const auto owned = layout_->positions_owned.find(node);
  return owned == layout_->positions_owned.end() ? 0 : (100 * owned->second + kPositions / 2) / kPositions;
}

}  // namespace orrery
