#include "patterns/ambassador/endpoints.h"

#include <algorithm>

#include "parts/calls/ambassador_events.h"
#include "parts/calls/call_events.h"

namespace orrery::ambassador {

void Endpoints::start(Context& ctx, std::string_view group, bool follows_list) {
  for (const NodeId node : ctx.group(group)) all_.push_back({node});
  if (follows_list) watch_ = EndpointWatch(ctx, group);
  for (const auto [node, is_listed] : watch_.poll(ctx)) find(node)->is_listed = is_listed;
  show(ctx);
}

void Endpoints::poll_list(Context& ctx) {
  for (const auto [node, is_listed] : watch_.poll(ctx)) {
    Endpoint& endpoint = *find(node);
    endpoint.is_listed = is_listed;
    endpoint.is_healthy = true;
    ctx.record(is_listed ? calls::kHostListed : calls::kHostUnlisted, {.endpoint = node});
    show(ctx);
    tell_(ctx, endpoint);
  }
}

// One that comes back is believed to be well until it is checked.
void Endpoints::set_member(Context& ctx, NodeId node, bool is_member) {
  Endpoint* endpoint = find(node);
  if (endpoint == nullptr || endpoint->is_member == is_member) return;
  *endpoint = {.node = node, .is_member = is_member, .weight = endpoint->weight, .is_listed = endpoint->is_listed};
  ctx.record(is_member ? kEndpointAdded : kEndpointRemoved, {.endpoint = node});
  show(ctx);
  tell_(ctx, *endpoint);
}

void Endpoints::set_weight(Context& ctx, NodeId node, std::int64_t weight) {
  Endpoint* endpoint = find(node);
  if (endpoint == nullptr || endpoint->weight == weight) return;
  endpoint->weight = weight;
  if (!endpoint->is_member) return;
  ctx.record(kEndpointWeightSet, {.endpoint = node, .weight = weight});
  tell_(ctx, *endpoint);
}

void Endpoints::set_health(Context& ctx, NodeId node, bool is_healthy) {
  Endpoint* endpoint = find(node);
  if (endpoint == nullptr || !endpoint->is_in_use() || endpoint->is_healthy == is_healthy) return;
  endpoint->is_healthy = is_healthy;
  ctx.record(is_healthy ? kCheckPassed : kCheckFailed, {.host = node});
  show(ctx);
  tell_(ctx, *endpoint);
}

bool Endpoints::is_member(NodeId node) const {
  return std::any_of(all_.begin(), all_.end(),
                     [&](const Endpoint& endpoint) { return endpoint.node == node && endpoint.is_member; });
}

bool Endpoints::has_members() const {
  return std::any_of(all_.begin(), all_.end(), [](const Endpoint& endpoint) { return endpoint.is_member; });
}

Endpoint* Endpoints::find(NodeId node) {
  const auto found = std::find_if(all_.begin(), all_.end(), [&](const Endpoint& known) { return known.node == node; });
  return found == all_.end() ? nullptr : &*found;
}

void Endpoints::show(Context& ctx) const {
  const auto healthy = std::count_if(
      all_.begin(), all_.end(), [](const Endpoint& endpoint) { return endpoint.is_in_use() && endpoint.is_healthy; });
  ctx.expose(kHealthyEndpoints, static_cast<std::int64_t>(healthy));
}

}  // namespace orrery::ambassador
