// A keyspace's replication strategy: which nodes store a key, and which of them each consistency level waits for.
// SimpleStrategy takes the next nodes on the ring; NetworkTopologyStrategy does so within each datacenter.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include <tl/expected.hpp>

#include "base/core/parameters.h"
#include "parts/protocol/consistency.h"
#include "parts/sharding/leaderless/token_ring.h"

namespace orrery::cassandra {

// Numbers the zones: first those of the setting `replication` in its order, then the others.
using Datacenter = std::int32_t;
inline constexpr Datacenter kAnywhere = -1;

struct Need {
  Datacenter datacenter = kAnywhere;
  std::int64_t count = 0;
  friend bool operator==(const Need&, const Need&) = default;
};
// The replicas that must respond: every need has to be met.
using Demand = std::vector<Need>;

class Replication {
 public:
  // From `replication`, `replication_factor`, `reads` and `writes`. The error names the setting.
  static tl::expected<Replication, std::string> read(const ParameterValues& values);
  // Why nodes in these zones cannot hold the replicas, or an empty text.
  std::string misfit(std::span<const std::string_view> zones) const;
  // `zones` are those of the nodes from `first` on. Functions that take nodes need this call first.
  void locate(NodeId first, std::span<const std::string_view> zones);

  std::int64_t total() const { return total_; }
  // That hold replicas; SimpleStrategy treats them all alike, as one.
  Datacenter datacenters() const { return names_.empty() ? 1 : static_cast<Datacenter>(names_.size()); }
  Datacenter datacenter_of(NodeId node) const { return datacenters_[index(node) - index(first_)]; }
  // The replicas that the node's datacenter holds of each key; with SimpleStrategy, that the whole ring holds.
  Need share_of(NodeId node) const;
  std::vector<NodeId> replicas(const TokenRing& ring, std::uint64_t hash) const;

  // `local` is the coordinator's datacenter. ANY needs no replica.
  Demand demand(Consistency level, bool is_write, Datacenter local) const;
  bool counts(const Need& need, NodeId node) const {
    return need.datacenter == kAnywhere || need.datacenter == datacenter_of(node);
  }
  bool is_met(const Demand& demand, std::span<const NodeId> nodes) const;
  // Whether any two sets of replicas that meet the demands have a node in common.
  bool overlap(const Demand& a, const Demand& b) const;

 private:
  std::int64_t factor_in(Datacenter datacenter) const;

  std::vector<std::string> names_;     // empty: SimpleStrategy
  std::vector<std::int64_t> factors_;  // one for each name
  std::int64_t total_ = 0, reads_ = 0, writes_ = 0;
  NodeId first_ = kNoNode;
  std::vector<Datacenter> datacenters_;  // by node
};

}  // namespace orrery::cassandra
