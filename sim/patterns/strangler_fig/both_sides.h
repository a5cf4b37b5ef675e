// What the old system and the services that replace it hold, as their Records tell: where they differ.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "base/core/sink.h"
#include "parts/data/commit_history.h"
#include "patterns/strangler_fig/route.h"
#include "patterns/strangler_fig/systems.h"

namespace orrery::strangler {

// The stores of both systems, by the groups that a facade calls: the old one first, then those of the routes.
class RoutedStores {
 public:
  // A facade without calls counts as having one route.
  explicit RoutedStores(const ParameterValues& facade);

  std::size_t routes() const { return groups_.size() - 1; }
  const std::string& group(std::size_t place) const { return groups_[place]; }
  // The nodes that the facade calls, and the stores behind them.
  std::vector<NodeId> nodes() const;
  // The place of such a node's system among the groups; nothing for other nodes.
  std::optional<std::size_t> place_of(NodeId node) const;
  // The route of a new service, as events name it.
  std::size_t route_to(NodeId service) const { return place_of(service).value() - 1; }
  std::size_t route_of(std::int64_t entity) const {
    return static_cast<std::size_t>(entity % static_cast<std::int64_t>(routes()));
  }
  std::int64_t user_of(std::int64_t entity) const { return entity / static_cast<std::int64_t>(routes()); }

 private:
  std::vector<std::string> groups_;
  std::map<NodeId, std::size_t> places_;
};

// Both hold the same of an entity where the latest operation is the same. What a change capture has written is the
// operation that it copied; what a reconciler has written is as on the other side.
class BothSides {
 public:
  explicit BothSides(RoutedStores stores) : stores_(std::move(stores)), store_at_(stores_.routes() + 1, kNoNode) {}
  void on_start(std::span<const RunInfo::NodeInfo> nodes);
  // Any event or restart. It reads the writes and recoveries of the stores, backfilled, change_copied, and
  // change_skipped where the answer to the copy was lost.
  void follow(const Record& record);

  const RoutedStores& stores() const { return stores_; }
  // Those of the route that were written on either side.
  std::set<std::int64_t> entities(std::size_t route) const;
  bool differ(std::int64_t entity) const;
  // When it was written last, on either side.
  Instant changed(std::int64_t entity) const;

 private:
  using Writer = std::pair<NodeId, std::int64_t>;  // client and operation
  const Commit* find(std::size_t place, std::int64_t entity, std::int64_t version) const {
    return history_.find(store_at_[place], entity, version);
  }
  const Commit* latest(std::size_t place, std::int64_t entity) const {
    return find(place, entity, history_.version_of(store_at_[place], entity));
  }
  // How many versions of an entity the new service has from the backfill.
  std::int64_t backfilled(std::int64_t entity) const;
  std::optional<Writer> writer(std::size_t place, std::int64_t entity) const;
  // A change was copied to the store or skipped. The store has `target_version` now.
  void follow_change(NodeId store, std::int64_t entity, std::int64_t source_version, std::int64_t target_version);

  RoutedStores stores_;
  std::set<NodeId> captures_, reconcilers_;
  CommitHistory history_;
  std::vector<NodeId> store_at_;    // by place, once it has written; validation allows one store for each system
  std::set<std::int64_t> written_;  // entities
  std::map<std::pair<std::size_t, std::int64_t>, std::int64_t> copied_;  // by place and entity: which version
  std::map<std::size_t, std::int64_t> backfilled_to_;                    // by route: the old system's first event after
  // By entity: the version that a capture found in the new system. One that crashed during the backfill records no end.
  std::map<std::int64_t, std::int64_t> found_backfilled_;
};

}  // namespace orrery::strangler
