// One sender's copy of the endpoint list of a group. The sender polls it before it chooses an instance.
#pragma once

#include <string_view>
#include <vector>

#include "base/core/context.h"

namespace orrery {

// Whether the node of `ctx` may choose the instance. It always may if the group has no supervisor, or if the instance
// is in its own pod.
bool is_listed_for(const Context& ctx, std::string_view group, NodeId instance);

class EndpointWatch {
 public:
  struct Change {
    NodeId instance;
    bool is_listed;
  };

  EndpointWatch() = default;
  // Before the first poll, all nodes of the group count as listed. The name outlives the watch.
  EndpointWatch(const Context& ctx, std::string_view group) : group_(group), list_(ctx.endpoints(group)) {}

  bool is_active() const { return list_ != nullptr; }
  // The changes since the last poll, additions first.
  std::vector<Change> poll(const Context& ctx);

 private:
  std::string_view group_;
  const EndpointList* list_ = nullptr;
  std::uint64_t version_ = 0;
  std::vector<bool> is_listed_;
};

}  // namespace orrery
