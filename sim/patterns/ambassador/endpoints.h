// What an ambassador knows of the endpoints behind it: which of the group's instances are members, and which of them
// are healthy. Its route keeps calls away from the others.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string_view>
#include <utility>
#include <vector>

#include "base/core/context.h"
#include "parts/calls/endpoint_watch.h"

namespace orrery::ambassador {

struct Endpoint {
  NodeId node = kNoNode;
  bool is_member = true;
  bool is_healthy = true;   // as far as health checks say
  std::int64_t weight = 0;  // as an operator has set it; 0: as the policies say
  bool is_listed = true;    // by a supervisor; `is_member` is the operator's choice

  bool is_in_use() const { return is_member && is_listed; }
};

class Endpoints {
 public:
  // `tell` hears of every change.
  explicit Endpoints(std::function<void(Context&, const Endpoint&)> tell) : tell_(std::move(tell)) {}

  // All instances of the group become members in good health.
  void start(Context& ctx, std::string_view group, bool follows_list);
  // At the start of each handler.
  void follow_list(Context& ctx) {
    if (watch_.is_active()) poll_list(ctx);
  }

  // What is said twice, or of a node that is no instance of the group, changes nothing.
  void set_member(Context& ctx, NodeId node, bool is_member);
  // 1 to kWeightMax; of one that is no member: from when it is again.
  void set_weight(Context& ctx, NodeId node, std::int64_t weight);
  // What a health check found.
  void set_health(Context& ctx, NodeId node, bool is_healthy);
  // Reports the unchanged health of an instance again, which ends its ejection as an outlier.
  void confirm_health(Context& ctx, NodeId node) { tell_(ctx, *find(node)); }

  bool is_member(NodeId node) const;
  bool has_members() const;
  // In the order of the group.
  const std::vector<Endpoint>& all() const { return all_; }

 private:
  // nullptr where the node is no instance of the group.
  Endpoint* find(NodeId node);
  void poll_list(Context& ctx);
  void show(Context& ctx) const;

  std::function<void(Context&, const Endpoint&)> tell_;
  std::vector<Endpoint> all_;
  EndpointWatch watch_;
};

}  // namespace orrery::ambassador
