// What must hold between those who write, those who carry the changes on, and the views that are read.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

#include "kit/checked_nodes.h"
#include "kit/checker.h"
#include "patterns/cqrs/stored_log.h"

namespace orrery {

// A view takes the changes of an entity in the order in which they were made. After a crash it may take the latest once
// more.
class EntityOrder final : public Checker {
 public:
  explicit EntityOrder(std::vector<NodeId> views) : views_(std::move(views)), versions_(views_.size()) {}
  std::string name() const override { return "entity-order"; }
  std::string claim() const override { return "A read model applies each entity's changes in version order"; }
  std::string counts() const override { return "every change that a read model applies"; }
  void on_start(const RunInfo& info) override { views_.on_start(info); }
  bool reads_traffic() const override { return false; }
  void on_batch(const RecordBatch& batch) override;

 private:
  CheckedNodes views_;
  std::vector<std::map<std::int64_t, std::int64_t>> versions_;  // by view and entity: the latest
};

// A view that was built anew is as far as the one whose place it takes. That each is the fold of its source up to its
// position is for view-is-fold to say.
class RebuiltIsLive final : public Checker {
 public:
  explicit RebuiltIsLive(std::vector<NodeId> views) : views_(std::move(views)) {}
  std::string name() const override { return "rebuilt-is-live"; }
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
  explicit QueriesChangeNothing(std::vector<NodeId> stores) : stores_(std::move(stores)) {}
  std::string name() const override { return "queries-change-nothing"; }
  std::string claim() const override { return "A query never modifies the store"; }
  std::string counts() const override { return "every successful query"; }
  void on_start(const RunInfo& info) override { stores_.on_start(info); }
  bool reads_traffic() const override { return false; }
  void on_batch(const RecordBatch& batch) override;

 private:
  using Operation = std::pair<NodeId, std::int64_t>;  // its client and number
  CheckedNodes stores_;
  std::set<Operation> queries_;
};

// Every change that a store has committed arrives in the end: in each view, or with the relays in the topic. Judged at
// the end of a run whose last moments were without faults, and of changes that are older than twice the longest that
// any has taken.
class ChangesArrive final : public Checker {
 public:
  // What the carriers have done with a change when it has arrived: kProjected or kRelayed.
  // `share`: each carrier has a part of the changes; otherwise each has all. The n-th follows the n-th store in turn.
  ChangesArrive(Name arrival, std::vector<NodeId> carriers, std::vector<NodeId> stores, bool share);
  std::string name() const override { return is_of_relays_ ? "all-relayed" : "all-shown"; }
  std::string claim() const override {
    return is_of_relays_ ? "Every committed change is eventually published to the topic"
                         : "Every committed change is eventually applied to the read model";
  }
  std::string counts() const override {
    return "every change old enough to have arrived, if the run ends with a fault-free period";
  }
  void on_start(const RunInfo& info) override {
    carriers_.on_start(info);
    stores_.on_start(info);
  }
  bool reads_traffic() const override { return false; }
  void on_batch(const RecordBatch& batch) override;
  void on_finish(Instant end) override;

 private:
  using Change = std::tuple<std::size_t, std::int64_t, std::int64_t>;  // store, entity, version
  void follow_fault(const Record& record);
  void arrive(std::size_t carrier, const Record& record);

  const Name arrival_;
  const bool is_of_relays_, share_;
  CheckedNodes carriers_, stores_;
  std::vector<StoredLog> logs_;            // by store
  std::vector<std::set<Change>> arrived_;  // by carrier; of those who share, all with the first
  // By carrier: all changes before it are there. What a crash came between is on the disk, and no event told of it.
  std::vector<std::int64_t> has_to_;
  std::vector<Record> latest_;  // by carrier
  Duration longest_;
  std::int64_t faults_ = 0;  // in force
  Instant quiet_since_;
};

// A relay lets a store delete only what it will not need again: after a crash it goes on from the position on its own
// disk.
class ConfirmedIsKept final : public Checker {
 public:
  explicit ConfirmedIsKept(std::vector<NodeId> relays) : relays_(std::move(relays)) {}
  std::string name() const override { return "confirmed-is-kept"; }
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
