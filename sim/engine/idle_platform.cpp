#include "engine/idle_platform.h"

#include "base/core/check.h"

namespace orrery {

IdlePlatform::IdlePlatform(const PlatformSpec& spec, void (*needs_engine)())
    : hosts_(spec.hosts), on_(hosts_.size(), true), routes_(spec, ZonePaths(spec)), needs_engine_(needs_engine) {
  closed_ = &routes_;
  links_ = ClosedRoutes::links_of(spec);
  for (std::uint32_t i = 0; i < hosts_.size(); ++i) by_name_.emplace(hosts_[i].name, HostIndex{i});
}

const HostIndex* IdlePlatform::find_host(std::string_view name) const {
  const auto found = by_name_.find(name);
  return found == by_name_.end() ? nullptr : &found->second;
}

void IdlePlatform::turn(HostIndex host, bool on) {
  on_[position(host)] = on;
  has_turned_ = true;
}

ActivityId IdlePlatform::give_up() const {
  needs_engine_();
  check_failed("a process to end when it needs an engine that it may not make", __FILE__, __LINE__);
}

void IdlePlatform::run(EventSource& source, PlatformListener&, Instant end) {
  while (!stopped_) {
    has_turned_ = false;
    source.drain(end);
    if (!has_turned_ && source.now() == end) return;
  }
}

}  // namespace orrery
