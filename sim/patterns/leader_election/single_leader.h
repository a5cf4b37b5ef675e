// No split brain: two running nodes do not both believe that they lead.
#pragma once

#include <optional>
#include <set>

#include "parts/kit/checked_nodes.h"
#include "parts/kit/checker.h"

namespace orrery {

// Reads the field `role`. A paused node cannot act on its belief, so it counts only once it resumes.
class SingleLeader final : public Checker {
 public:
  // `tolerance`: how long two leaders may overlap.
  SingleLeader(const std::vector<NodeId>& nodes, Duration tolerance);

  std::string name() const override { return "single-leader"; }
  std::string claim() const override;
  std::string counts() const override { return "each time that a node becomes leader or resumes as leader"; }
  void on_start(const RunInfo& info) override { nodes_.on_start(info); }
  bool reads_traffic() const override { return false; }
  void on_batch(const RecordBatch& batch) override;
  void on_finish(Instant end) override { judge(end); }

 private:
  void take(const Record& record, std::size_t node);
  void judge(Instant now);

  CheckedNodes nodes_;
  const Duration tolerance_;
  std::vector<bool> believes_;
  std::set<std::size_t> acting_;   // they believe that they lead and are not paused
  std::optional<Record> overlap_;  // began the current overlap, until that is reported
};

}  // namespace orrery
