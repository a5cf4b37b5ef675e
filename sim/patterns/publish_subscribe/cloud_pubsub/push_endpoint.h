// The endpoint of a push subscription: one address, behind which the subscriber's instances share the requests.
//
// An instance that shuts down or resets its connection leaves the rotation until it is back, as behind a load balancer.
// The topic knows only the address. So if no instance is left, the pushes go on, and fail.
// A supervisor also takes the instances that are not ready out of the rotation.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <utility>

#include "base/core/ids.h"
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

  // Returns whether that is a change.
  bool set_unlisted(const std::set<NodeId>& instances) { return std::exchange(unlisted_, instances) != instances; }

  bool is_down() const { return std::ranges::includes(unlisted_, serving_); }
  // The number of concurrent pushes to the instance; 0 if the others serve in its place.
  std::int64_t capacity(NodeId instance) const {
    if (unlisted_.contains(instance) || (!is_down() && !serving_.contains(instance))) return 0;
    const auto window = windows_.find(instance);
    return window == windows_.end() ? PushWindow::kInitial : window->second.size();
  }

 private:
  std::set<NodeId> serving_, unlisted_;
  std::map<NodeId, PushWindow> windows_;
};

}  // namespace orrery::pubsub
