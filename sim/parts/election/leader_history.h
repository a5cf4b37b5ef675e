// Which nodes of one replica set believe that they lead. A paused or partitioned node keeps its belief. Metrics,
// findings and pictures read this decoder; the checkers have their own.
#pragma once

#include <optional>
#include <set>
#include <utility>

#include "base/core/observed.h"
#include "base/core/record.h"

namespace orrery {

class LeaderHistory {
 public:
  // A time in which the same nodes lead.
  struct Period {
    Record began = {};  // the change of role or the crash; empty at the start of the run
    std::size_t leaders = 0;
  };

  // Takes any Record of the set, in order. `leader` is the role of a leader. Returns the period that the Record ends.
  std::optional<Period> follow(const Record& record, const Word& leader) {
    const bool is_role = record.kind == RecordKind::state && record.name == kRoleField.id();
    if (!is_role && record.kind != RecordKind::crashed) return std::nullopt;
    const bool leads = is_role && record.as<records::State>().value == leader.value();
    const bool has_changed = leads ? leaders_.insert(record.node).second : leaders_.erase(record.node) > 0;
    if (!has_changed) return std::nullopt;
    return std::exchange(current_, {record, leaders_.size()});
  }
  // For a set whose leader is appointed by an event, which also deposes its predecessor.
  void appoint(const Record& record) {
    leaders_ = {record.node};
    current_ = {record, 1};
  }

  const Period& current() const { return current_; }
  const std::set<NodeId>& leaders() const { return leaders_; }

 private:
  std::set<NodeId> leaders_;
  Period current_;
};

}  // namespace orrery
