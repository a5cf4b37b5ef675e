// What the host of a user's program needs from the world besides its nodes' Context. None of it reaches the program.
#pragma once

#include <string>

#include "base/core/ids.h"
#include "base/core/name.h"
#include "base/core/world_control.h"

namespace orrery {

class ProgramWorld : public WorldControl {
 public:
  // The Record whose handler is running.
  virtual RecordId current_event() const = 0;
  // Attaches a line of text to that Record (base/core/sink.h).
  virtual void print(NodeId node, std::string text, bool is_error) = 0;
  // Adds a name that was chosen at run time. False if another text has the same id.
  virtual bool add_name(Name name) = 0;
  // Ends the run at the instant that is reached, after the event at hand.
  virtual void stop() = 0;
};

}  // namespace orrery
