#include "parts/calls/endpoint_watch.h"

#include <algorithm>
#include <utility>

#include "base/core/endpoint_list.h"

namespace orrery {

namespace {

bool is_position_listed(const Context& ctx, const EndpointList& list, std::size_t position) {
  return list.is_listed.at(position) ||
         (position == ctx.position() && std::ranges::count(list.pod_groups, ctx.peers().front()) > 0);
}

}  // namespace

bool is_listed_for(const Context& ctx, std::string_view group, NodeId instance) {
  const EndpointList* list = ctx.endpoints(group);
  return list == nullptr || is_position_listed(ctx, *list, index(instance) - index(ctx.group(group).front()));
}

std::vector<EndpointWatch::Change> EndpointWatch::poll(const Context& ctx) {
  if (list_ == nullptr || std::exchange(version_, list_->version) == list_->version) return {};
  const std::span<const NodeId> nodes = ctx.group(group_);
  is_listed_.resize(nodes.size(), true);
  std::vector<Change> changes;
  for (const bool is_listed : {true, false})
    for (std::size_t position = 0; position < nodes.size(); ++position) {
      if (is_listed_[position] == is_listed || is_position_listed(ctx, *list_, position) != is_listed) continue;
      is_listed_[position] = is_listed;
      changes.push_back({nodes[position], is_listed});
    }
  return changes;
}

}  // namespace orrery
