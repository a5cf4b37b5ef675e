#include "run/supervisor/agenda.h"

#include <utility>

namespace orrery::supervisor {

void Agenda::after(Duration delay, std::function<void()> action) {
  if (delay > world_.end() - world_.now()) return;
  if (token_ == nullptr) token_ = std::make_shared<bool>();
  world_.schedule(world_.now() + delay, [token = std::weak_ptr(token_), action = std::move(action)] {
    if (!token.expired()) action();
  });
}

}  // namespace orrery::supervisor
