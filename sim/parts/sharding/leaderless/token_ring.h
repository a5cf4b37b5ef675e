// Who keeps a key where nobody leads: each node has some places on a ring of hashes, and a key belongs to the nodes
// whose places follow its own (Karger et al. 1997; Dynamo, SOSP 2007, section 4.2). One node more or less moves few
// keys.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <span>
#include <utility>
#include <vector>

#include "base/core/ids.h"
#include "parts/data/shard_map.h"
#include "parts/protocol/digest.h"

namespace orrery {

class TokenRing {
 public:
  static constexpr std::int64_t kTokens = 16;  // of each node; Cassandra's default since 4.0

  TokenRing() : TokenRing(std::span<const NodeId>()) {}
  explicit TokenRing(std::span<const NodeId> nodes);

  // So many, or all where there are fewer, the nearest first.
  std::vector<NodeId> owners(std::int64_t key, std::int64_t count) const {
    std::vector<NodeId> owners;
    const std::size_t wanted = std::min(nodes_, static_cast<std::size_t>(count));
    walk(hash_of(key), [&](NodeId node) {
      if (std::find(owners.begin(), owners.end(), node) == owners.end()) owners.push_back(node);
      return owners.size() < wanted;
    });
    return owners;
  }

  static std::uint64_t hash_of(std::int64_t key) { return hash(key, -1); }
  // Visits the owner of each token from `hash` on, once around the ring or until `visit` returns false.
  template <class Visit>
  void walk(std::uint64_t from, const Visit& visit) const {
    auto place = std::lower_bound(tokens().begin(), tokens().end(), std::pair(from, NodeId{0}));
    for (std::size_t left = tokens().size(); left > 0; --left, ++place) {
      if (place == tokens().end()) place = tokens().begin();
      if (!visit(place->second)) return;
    }
  }
  // The tokens in order, each with its node. A token owns the hashes up to and including itself.
  std::span<const std::pair<std::uint64_t, NodeId>> tokens() const { return layout_->places; }

  // The first owner of each arc. Positions are the upper halves of hashes, from 0 up to kPositions.
  static constexpr std::int64_t kPositions = std::int64_t{1} << 32;
  std::vector<ShardMap::Entry> arcs() const {
    std::vector<ShardMap::Entry> arcs;
    std::int64_t from = 0;
    for (const auto& [place, node] : tokens())
      if (const auto to = static_cast<std::int64_t>(place >> 32); from < to)
        arcs.push_back({{std::exchange(from, to), to}, node});
    if (!tokens().empty()) arcs.push_back({{from, kPositions}, tokens().front().second});
    return arcs;
  }
  std::int64_t percent_of(NodeId node) const;
  // The arcs of a node that joins or leaves, each with its first owner in the `next` ring.
  std::vector<ShardMap::Entry> changing_arcs(const TokenRing& next, NodeId node) const {
    const std::vector<ShardMap::Entry> coming = next.arcs();
    const bool joins = std::ranges::count(coming, node, &ShardMap::Entry::owner) > 0;
    std::vector<ShardMap::Entry> changing;
    auto heir = coming.begin();
    for (const ShardMap::Entry& arc : joins || coming.empty() ? coming : arcs()) {
      while (!heir->range.contains(arc.range.from)) ++heir;
      if (arc.owner == node) changing.push_back({arc.range, heir->owner});
    }
    return changing;
  }

 private:
  static std::uint64_t hash(std::int64_t a, std::int64_t b) {
    return static_cast<std::uint64_t>(Digest().add(a).add(b).value());
  }

  // Immutable, and shared by the rings of the same nodes: a copy in each node would take quadratic time and memory.
  struct Layout {
    std::vector<std::pair<std::uint64_t, NodeId>> places;
    std::map<NodeId, std::int64_t> positions_owned;
  };

  std::size_t nodes_ = 0;
  std::shared_ptr<const Layout> layout_;
};

}  // namespace orrery
