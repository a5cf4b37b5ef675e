// Future actions that can be cancelled together.
#pragma once

#include <functional>
#include <memory>

#include "base/core/world_control.h"

namespace orrery::supervisor {

class Agenda {
 public:
  explicit Agenda(WorldControl& world) : world_(world) {}

  // The action has the cause that this call has. It does not run once the agenda is cleared or destroyed.
  void after(Duration delay, std::function<void()> action);
  void clear() { token_.reset(); }

 private:
  WorldControl& world_;
  std::shared_ptr<bool> token_;
};

}  // namespace orrery::supervisor
