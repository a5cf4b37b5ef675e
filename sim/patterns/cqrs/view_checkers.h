// What must hold between those who write, those who carry the changes on, and the views that are read.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "base/core/packed_rows.h"
#include "parts/data/commit_history.h"
#include "parts/kit/checked_nodes.h"
#include "parts/kit/checker.h"
#include "parts/kit/node_kind.h"
#include "parts/pubsub/event_path.h"

namespace orrery {

// A view takes the changes of an entity in the order in which they were made. After a crash it may take the latest once
// more. The versions of an entity that several stores change independently have no order.
class EntityOrder final : public Checker {
 public:
  explicit EntityOrder(const CheckedGroup& group);
  std::string name() const override { return "entity-order"; }
  std::string claim() const override { return "A read model applies each entity's changes in version order"; }
  std::string counts() const override { return "every change that a read model applies"; }
  std::vector<NodeId> also_observes() const override { return merged_; }
  void on_start(const RunInfo& info) override;
  bool reads_traffic() const override { return false; }
  void on_batch(const RecordBatch& batch) override;

 private:
  CheckedNodes views_;
  std::vector<NodeId> merged_;  // the stores, if several of them can change one entity
  CheckedNodes stores_;
  CommitHistory commits_;
  std::vector<FlatTable<std::int64_t>> versions_;  // by view and entity: the latest
};

// A view that was built anew is as far as the one whose place it takes. That each is the fold of its source up to its
// position is for view-matches-source to say.
class RebuildCaughtUp final : public Checker {
 public:
  explicit RebuildCaughtUp(std::vector<NodeId> views) : views_(std::move(views)) {}
  std::string name() const override { return "rebuild-caught-up"; }
  std::string claim() const override {
    return "A read model switches to a rebuilt copy of its data only after that copy has caught up with the old one";
  }
  std::string counts() const override { return "every switch to a rebuilt view"; }
  void on_start(const RunInfo& info) override { views_.on_start(info); }
  bool reads_traffic() const override { return false; }
  void on_batch(const RecordBatch& batch) override;

 private:
  CheckedNodes views_;
};

// Who only asks changes nothing: no event of a store is due to a query.
class QueriesChangeNothing final : public Checker {
 public:
  explicit QueriesChangeNothing(const std::vector<NodeId>& stores) : observed_(stores), stores_(stores) {}
  std::string name() const override { return "queries-change-nothing"; }
  std::string claim() const override { return "A query never modifies the store"; }
  std::string counts() const override { return "every successful query"; }
  std::vector<NodeId> also_observes() const override { return observed_; }
  void on_start(const RunInfo& info) override { stores_.on_start(info); }
  bool reads_traffic() const override { return false; }
  void on_batch(const RecordBatch& batch) override;

 private:
  std::vector<NodeId> observed_;
  CheckedNodes stores_;
  PackedMap<2> queries_;  // by operation and client
};

// A relay lets a store delete only what it will not need again: after a crash it goes on from the position on its own
// disk.
class ConfirmedIsCheckpointed final : public Checker {
 public:
  explicit ConfirmedIsCheckpointed(std::vector<NodeId> relays) : relays_(std::move(relays)) {}
  std::string name() const override { return "confirmed-is-checkpointed"; }
  std::string claim() const override {
    return "A relay never lets the store delete log entries that the relay would need after a restart";
  }
  std::string counts() const override { return "every position that a relay confirms"; }
  void on_start(const RunInfo& info) override { relays_.on_start(info); }
  bool reads_traffic() const override { return false; }
  void on_batch(const RecordBatch& batch) override;

 private:
  CheckedNodes relays_;
};

}  // namespace orrery
