// The endpoint of a push subscription: one address, behind which the subscriber's instances share the requests.
//
// An instance that shuts down or resets its connection leaves the rotation until it is back, as behind a load balancer.
// The topic knows only the address. So if no instance is left, the pushes go on, and fail.
#pragma once

#include <cstdint>
#include <map>
#include <set>

#include "core/ids.h"
#include "patterns/publish_subscribe/cloud_pubsub/push_limits.h"

namespace orrery::pubsub {

class PushEndpoint {
 public:
  void set_serving(NodeId instance, bool is_serving) {
    if (is_serving)
      serving_.insert(instance);
    else
      serving_.erase(instance);
  }
  void on_outcome(NodeId instance, bool has_failed) { windows_[instance].on_outcome(has_failed); }

  bool is_down() const { return serving_.empty(); }
  // The number of concurrent pushes to the instance; 0 if the others serve in its place.
  std::int64_t capacity(NodeId instance) const {
    if (!is_down() && !serving_.contains(instance)) return 0;
    const auto window = windows_.find(instance);
    return window == windows_.end() ? PushWindow::kInitial : window->second.size();
  }

 private:
  std::set<NodeId> serving_;
  std::map<NodeId, PushWindow> windows_;
};

}  // namespace orrery::pubsub
