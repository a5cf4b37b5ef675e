// A service that the nodes of one group share and that the scenario does not declare, so no fault can stop it.
#pragma once

#include <any>

#include "base/core/time.h"

namespace orrery {

// The engine's Context implements this.
class ExternalService {
 public:
  // nullptr while partitions separate the node from every other node.
  virtual std::any* external_state() = 0;
  virtual Instant external_clock() const = 0;

 protected:
  ~ExternalService() = default;
};

}  // namespace orrery
