// Counts the requests that the application has refused. A saga that is undone after a failed call answers with a
// refusal too, but its request has failed.
#pragma once

#include <map>
#include <set>
#include <utility>

#include "parts/data/journal.h"

namespace orrery::ledger {

class Refusals {
 public:
  // Only a system with sagas needs to report its steps.
  void step_began(const StepOperation& step) { causes_[step.operation] = step.cause.operation; }
  void step_failed(const FailedStep& step) {
    if (step.is_refused || step.is_ignored || step.is_in_background) return;
    OperationNumber request = step.origin.operation;
    for (auto cause = causes_.find(request); cause != causes_.end(); cause = causes_.find(request))
      request = cause->second;
    with_failure_.insert(request);
  }
  // The operation that ends next got a refusal.
  void declined() { is_declined_ = true; }
  void closed(const Record& outcome) {
    const std::int64_t operation = outcome.as<records::Completed>().operation;
    causes_.erase(operation);
    const bool has_failed = with_failure_.erase(operation) > 0;
    if (std::exchange(is_declined_, false) && !has_failed) ++counts_[outcome.node];
  }

  // By client.
  const std::map<NodeId, std::int64_t>& counts() const { return counts_; }

 private:
  std::map<OperationNumber, OperationNumber> causes_;  // of the steps in progress
  std::set<OperationNumber> with_failure_;
  bool is_declined_ = false;
  std::map<NodeId, std::int64_t> counts_;
};

}  // namespace orrery::ledger
