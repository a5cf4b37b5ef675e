// Which instances a caller chooses among: those of the endpoint list, and of these the ones in its zone.
#include <algorithm>

#include "base/core/check.h"
#include "parts/calls/call_events.h"
#include "parts/calls/caller.h"
#include "parts/calls/policies/host_admission.h"
#include "parts/calls/policies/zone_preference.h"

namespace orrery {

bool Caller::is_in_zone(const Context& ctx, NodeId instance) { return ctx.zone(instance) == ctx.zone(ctx.self()); }

void Caller::watch_endpoints(Context& ctx) {
  if (owner_.chooses_members() || !follows_endpoints(stack_->balance)) return;
  endpoints_ = EndpointWatch(ctx, target_);
  for (const auto [instance, is_listed] : endpoints_.poll(ctx)) set_member(ctx, instance, is_listed);
}

void Caller::poll_endpoints(Context& ctx) {
  for (const auto [instance, is_listed] : endpoints_.poll(ctx)) {
    if (is_bound_to_zone_ && !is_in_zone(ctx, instance)) continue;
    if (!is_retired_) ctx.record(is_listed ? calls::kHostListed : calls::kHostUnlisted, {.endpoint = instance});
    set_member(ctx, instance, is_listed);
  }
  show_mode(ctx);
}

bool Caller::can_take(Context& ctx, const Open& call, HostId host) {
  const PreviousHosts rule = stack_->previous_hosts;
  const bool is_avoided = rule == PreviousHosts::avoid_last
                              ? call.tried_count > 0 && call.last_host() == host
                              : rule != PreviousHosts::same && std::ranges::count(call.tried_hosts(), host) > 0;
  return !is_avoided && has_room(host) &&
         (!has_own_breakers() || owner_.breakers().admits(ctx, breakers_[index(host)].id));
}

ZonePreference* Caller::usable_zone(Context& ctx, const Open& call) {
  ORRERY_CHECK(hosts_.has_value(), "a started caller");
  const HostSet& hosts = *hosts_;
  if (hosts.mode() == SetMode::panic) return nullptr;
  if (admission_) admission_->update(ctx.clock());  // it must see the whole set
  if (std::exchange(zone_->version, hosts.version()) != hosts.version()) {
    zone_->local.clear();
    zone_->others.clear();
    for (std::size_t id = 0; id < group_.size() + returned_.size(); ++id)
      if (const auto host = static_cast<HostId>(id); hosts.is_eligible(host) && is_in_zone(ctx, node_of(host)))
        zone_->local.push_back(host);
      else
        zone_->others.insert(host);
  }
  const auto is_usable = [&](HostId host) { return can_take(ctx, call, host); };
  return std::ranges::any_of(zone_->local, is_usable) ? zone_.get() : nullptr;
}

}  // namespace orrery
