// The checkers of a run: made for each group of the scenario, fed with what is about that group, reported by name.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "base/core/sink.h"
#include "parts/kit/checked_nodes.h"
#include "parts/kit/checker.h"
#include "run/expectations.h"
#include "run/invariant_scope.h"
#include "scenario/checks/group_checks.h"
#include "scenario/scenario.h"

namespace orrery {

// A sink that hands each Record to the checkers of the groups that its node belongs to or calls, and a Record of no
// node (a fault's) to all: what a checker costs does not grow with the number of other groups.
class Invariants final : public Sink {
 public:
  // The scenario must outlive this.
  explicit Invariants(const Scenario& scenario);

  // As one of the checkers does. Traffic goes to the checkers of those groups alone of which one reads it.
  bool reads_traffic() const override { return reads_traffic_; }
  void on_start(const RunInfo& info) override;
  void on_batch(const RecordBatch& batch) override;
  void on_finish(Instant end) override;

  const std::vector<std::unique_ptr<Checker>>& checkers() const { return checkers_; }
  // What checkers of one name found in several groups is one finding. Once the run is over.
  std::vector<InvariantFinding> findings(const InvariantScope& scope = {}) const;
  std::vector<const GroupSpec*> groups_checking(std::string_view invariant) const;
  std::vector<const GroupSpec*> groups_violating(std::string_view invariant) const;

 private:
  // The checkers of one group, and the Records for them that they have not seen yet.
  struct Bundle {
    const GroupSpec* group = nullptr;
    std::vector<Checker*> checkers;
    std::vector<Record> records;
    std::vector<RecordBatch::Described> faults;  // the descriptions of the faults among them
    bool reads_traffic = false;
    // Of the origins' operations, the checkers see only those that an observer sends to the group.
    CheckedNodes origins{{}};
    std::vector<Observer> observers;
  };

  void make_bundle(GroupChecks checks);
  void hand_over(Bundle& bundle);
  std::string node_name(NodeId node) const;  // empty: no node in particular

  const Scenario& scenario_;
  std::vector<std::unique_ptr<Checker>> checkers_;
  std::vector<Bundle> bundles_;
  std::vector<std::pair<const GroupSpec*, OmittedInvariant>> omitted_;
  bool reads_traffic_ = false;                          // any of them
  std::vector<std::vector<std::uint32_t>> bundles_of_;  // by node: positions in bundles_
};

// A sink of RunRequest::sinks that derives from this is given the run's checkers before it starts.
class InvariantReader {
 public:
  virtual ~InvariantReader() = default;
  virtual void read(const Invariants& invariants) = 0;
};

}  // namespace orrery
