// Runs the handlers of one group's nodes in a user's program, for the duration of one run.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "base/core/node.h"
#include "base/core/program_world.h"
#include "parts/kit/program_report.h"

namespace orrery {

// It must outlive the World, which holds its nodes and their messages. Its destructor ends the processes.
class ProgramHost {
 public:
  virtual ~ProgramHost() = default;

  virtual void attach(ProgramWorld& world) = 0;  // before the run
  virtual std::unique_ptr<Node> make_node() = 0;

  // After the run: repeats the steps in fresh processes. A different answer becomes the failure.
  virtual void replay() = 0;
  virtual const std::optional<ProgramFailure>& failure() const = 0;
  virtual ProgramUse use() const = 0;
  // A digest of all actions, with the contents that Records do not hold.
  virtual std::string actions_digest() const = 0;
};

}  // namespace orrery
