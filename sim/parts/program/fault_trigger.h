// Faults that are timed at a program's own actions (the settings `trigger.*`). A window between a write and its sync is
// too short for faults at fixed times to hit, and a scenario cannot know which node leads.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/core/parameters.h"
#include "base/core/program_world.h"
#include "base/core/random.h"

namespace orrery::program {

// One fault is active at a time, so the rest of the group can go on: a new one ends the one before.
class FaultTrigger {
 public:
  // Both must outlive the run. `values` are those of a group with the section `trigger`.
  FaultTrigger(ProgramWorld& world, const std::string& group, const ParameterValues& values);

  // Reports that the node has reached a point, such as "reply" for `trigger.reply`. A fault begins after its step.
  void reach(NodeId node, std::string_view point);

 private:
  void strike(NodeId node, std::int64_t number);
  void end();

  ProgramWorld& world_;
  const std::string& group_;
  const ParameterValues& values_;
  RandomStream random_;
  std::int64_t strikes_ = 0;
  NodeId target_ = kNoNode;  // of the latest fault, from when it is triggered until it ends
  NodeId crashed_ = kNoNode;
  std::vector<ConditionId> cuts_;
};

}  // namespace orrery::program
