// Shortens the story of supervised instances. One step in the life of an instance makes several Records, for its phase,
// its process and its sidecars, and one line is enough for them.
#pragma once

#include <cstdint>
#include <vector>

#include "base/core/sink.h"
#include "run/story_line.h"

namespace orrery {

class InstanceStory {
 public:
  // `info` must outlive this.
  explicit InstanceStory(const RunInfo& info) : info_(info), instances_(info.nodes.size()) {}

  // Takes each domain event, before its line is revised. True if it is the first throttling of its instance.
  bool follow(const Record& event);
  // Rewords the line of a Record, or marks it as redundant. It leaves those of other nodes as they are.
  void revise(const Record& record, StoryLine& line);

 private:
  struct Instance {
    bool is_supervised = false, is_terminating = false, was_throttled = false;
    bool is_listed = true;
    std::int64_t restarts = 0;
    Instant booted = Instant::max();  // when the start began, until the process runs
    Instant ended = Instant::max();   // when a line last said that its process ends
  };

  bool repeats_pod(const Record& event);

  const RunInfo& info_;
  std::vector<Instance> instances_;  // by node
  Record latest_phase_ = {};         // that had a line of its own
};

}  // namespace orrery
