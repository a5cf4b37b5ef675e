// What a fault can ask of the supervisor. Each `group` must be supervised.
#pragma once

#include <functional>
#include <string_view>
#include <vector>

#include "base/core/parameters.h"

namespace orrery {

// The settings with which a rolling update starts a group's new instances.
struct GroupVersion {
  ParameterValues values;
  // Each new process gets these as from `configure`, which is how the checkers learn of changed call policies.
  std::vector<ConfigurationChange> policies;
};

class RolloutControl {
 public:
  virtual ~RolloutControl() = default;

  // Replaces all instances, and returns the new revision. `version` must outlive the run; nullptr keeps the current
  // one. `on_end` may be empty. It is called when the rollout completes or another one takes its place.
  virtual int roll_out(std::string_view group, const GroupVersion* version, std::function<void()> on_end) = 0;
  // Whether the group has had another revision, to which undo() can return.
  virtual bool can_undo(std::string_view group) const = 0;
  virtual void undo(std::string_view group, std::function<void()> on_end) = 0;
  // Rolls back if the group still runs this revision, or the version that came with it.
  virtual void withdraw(std::string_view group, int revision) = 0;
};

}  // namespace orrery
