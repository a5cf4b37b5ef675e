// Who keeps a key where nobody leads: each node has some places on a ring of hashes, and a key belongs to the nodes
// whose places follow its own (Karger et al. 1997; Dynamo, SOSP 2007, section 4.2). One node more or less moves few
// keys.
#pragma once

#include <algorithm>
#include <cstdint>
#include <span>
#include <utility>
#include <vector>

#include "core/ids.h"
#include "services/data/shard_map.h"
#include "services/protocol/digest.h"

namespace orrery {

class TokenRing {
 public:
  static constexpr std::int64_t kTokens = 16;  // of each node; Cassandra's default since 4.0

  TokenRing() = default;
  explicit TokenRing(std::span<const NodeId> nodes) : nodes_(nodes.size()) {
    for (const NodeId node : nodes)
      for (std::int64_t token = 0; token < kTokens; ++token) places_.push_back({hash(index(node), token), node});
    std::sort(places_.begin(), places_.end());
  }

  // So many, or all where there are fewer, the nearest first.
  std::vector<NodeId> owners(std::int64_t key, std::int64_t count) const {
    std::vector<NodeId> owners;
    const std::size_t wanted = std::min(nodes_, static_cast<std::size_t>(count));
    auto place = std::lower_bound(places_.begin(), places_.end(), std::pair(hash(key, -1), NodeId{0}));
    for (; owners.size() < wanted; ++place) {
      if (place == places_.end()) place = places_.begin();
      if (std::find(owners.begin(), owners.end(), place->second) == owners.end()) owners.push_back(place->second);
    }
    return owners;
  }

  // The first owner of each arc. Positions are the upper halves of hashes, from 0 up to kPositions. Needs a node.
  static constexpr std::int64_t kPositions = std::int64_t{1} << 32;
  std::vector<ShardMap::Entry> arcs() const {
    std::vector<ShardMap::Entry> arcs;
    std::int64_t from = 0;
    for (const auto& [place, node] : places_)
      if (const auto to = static_cast<std::int64_t>(place >> 32); from < to)
        arcs.push_back({{std::exchange(from, to), to}, node});
    arcs.push_back({{from, kPositions}, places_.front().second});
    return arcs;
  }

 private:
  static std::uint64_t hash(std::int64_t a, std::int64_t b) {
    return static_cast<std::uint64_t>(Digest().add(a).add(b).value());
  }

  std::size_t nodes_ = 0;
  std::vector<std::pair<std::uint64_t, NodeId>> places_;
};

}  // namespace orrery
