// The changes that stores have committed, in the order of their Records. It reads services with data, event stores, and
// replicated or sharded stores.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "core/flat_table.h"
#include "core/sink.h"
#include "services/protocol/digest.h"

namespace orrery {

// By node: the first node of its group.
std::vector<NodeId> first_nodes_of_groups(const RunInfo& info);

class CommitLog {
 public:
  static constexpr std::size_t kNone = ~std::size_t{0};
  static constexpr std::int64_t kNoPosition = -1;

  struct Change {
    NodeId store = kNoNode;  // the node; of a replicated or sharded store, the first node of its group
    std::int64_t entity = 0;
    std::int64_t version = 0;
    std::int64_t position = kNoPosition;  // in the store's log, if it has a single one
    std::int64_t operation = 0;           // 0: unknown
    Instant time = {};
    std::int64_t ordinal = 0;  // among the store's changes of the entity, from 1
    std::size_t twin = kNone;  // the next change with this entity and version, from another store
    bool is_void = false;      // a crash erased it before it was durable
  };

  static std::uint64_t key_of(NodeId store, std::int64_t entity, std::int64_t version = 0) {
    return static_cast<std::uint64_t>(Digest().add(index(store)).add(entity).add(version).value());
  }

  void on_start(const RunInfo& info);
  // Takes every Record of the stores. True if it added a change.
  bool follow(const Record& record);
  // Call at the end of the run: a store that has restarted without recovering anything has lost its log.
  void finish();

  std::span<const Change> changes() const { return changes_; }
  // The index of the first change with this entity and version, or of the one from `store` if there is one; or kNone.
  std::size_t find(std::int64_t entity, std::int64_t version, NodeId store = kNoNode) const;
  // The number of changes of the entity in all stores.
  std::int64_t count(std::int64_t entity) const { return entity_of(entity).changes; }
  // Whether several stores have changed the entity, each counting its own versions.
  bool is_merged(std::int64_t entity) const { return entity_of(entity).is_merged; }

 private:
  struct Store {
    NodeId first_of_group = kNoNode;
    std::vector<std::size_t> log = {};  // indices of its changes
    bool is_replicated = false;         // of the first of a group: only change_committed counts
    bool has_restarted = false;         // and has not yet reported what it recovered
  };
  struct Entity {
    NodeId store = kNoNode;
    std::int64_t changes = 0;
    bool is_merged = false;
  };

  bool follow_committed(const Record& record);
  void add(Change change);
  void truncate(Store& store, std::size_t length);
  Entity entity_of(std::int64_t entity) const;

  std::vector<Store> stores_;  // by node
  std::vector<Change> changes_;
  FlatTable<std::size_t> first_;    // by entity and version
  FlatTable<std::int64_t> counts_;  // by store and entity
  FlatTable<Entity> entities_;
};

}  // namespace orrery
