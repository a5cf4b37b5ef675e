// The base of liveness invariants of the form "within a bound after the last disturbance, the group reaches a goal".
#pragma once

#include <optional>

#include "parts/kit/checked_nodes.h"
#include "parts/kit/checker.h"
#include "parts/raft/checks/group_health.h"

namespace orrery {

// The bound starts when the goal is lost, and again at each disturbance (group_health.h). Nothing is judged while a
// network fault is active. A subclass keeps totals over the running nodes, so a Record costs no pass over the group.
class EventualGoal : public Checker {
 public:
  std::string counts() const override { return "each period without such a leader that ends or exceeds the bound"; }
  void on_start(const RunInfo& info) override { nodes_.on_start(info); }
  bool reads_traffic() const override { return false; }
  void on_batch(const RecordBatch& batch) override;
  void on_finish(Instant end) override;

 protected:
  EventualGoal(const std::vector<NodeId>& nodes, Duration bound);

  const CheckedNodes& nodes() const { return nodes_; }
  Duration bound() const { return bound_; }

  // A node is removed from the totals before it changes, and is added again afterwards if it runs and is not paused.
  virtual void add(std::size_t node, NodeId id) = 0;
  virtual void remove(std::size_t node, NodeId id) = 0;
  virtual void on_field(const Record& record, std::size_t node) = 0;
  virtual void on_crash(std::size_t node) = 0;
  // Receives every Record. True if it concerns something outside the group that the goal depends on.
  virtual bool is_disturbed_by(const Record&) { return false; }
  virtual bool is_possible() const = 0;
  // These two are asked only while the goal is possible.
  virtual bool is_reached() const = 0;
  virtual std::string failure() const = 0;

 private:
  void take(const Record& record);
  void expire();

  CheckedNodes nodes_;
  const Duration bound_;
  GroupHealth health_;
  bool was_reached_ = false;
  std::optional<Record> since_;  // the start of the period that is being judged
  Instant deadline_ = Instant::max();
};

}  // namespace orrery
