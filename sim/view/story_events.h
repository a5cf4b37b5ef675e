// The events that a run's story is made of, by node.
#pragma once

#include <vector>

#include "base/core/observed.h"
#include "run/run_file/run_file.h"

namespace orrery::view {

struct StoryEvent {
  RecordId event{};
  Instant time;
  const DomainEvent* declared = nullptr;
};

// Refers to the file, which must outlive it. Reads on from where it was on each update().
class StoryEvents {
 public:
  explicit StoryEvents(const run_file::RunFile& file) : file_(file) { update(); }
  void update();
  // In order.
  const std::vector<StoryEvent>& of(NodeId node) const { return events_.at(index(node)); }

 private:
  const run_file::RunFile& file_;
  RecordId read_{};
  std::vector<std::vector<StoryEvent>> events_;  // by node
};

}  // namespace orrery::view
