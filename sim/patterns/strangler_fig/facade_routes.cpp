// How a facade learns its routes, keeps them on its disk, and reports on them to the controller.
#include <utility>

#include "parts/data/journal.h"
#include "patterns/strangler_fig/facade.h"
#include "patterns/strangler_fig/strangler_events.h"

namespace orrery::strangler {

namespace {
constexpr Name kMapCell{"routes"};
}  // namespace

void Facade::on_start(Context& ctx) {
  callers_.start(ctx);
  for (const Call& call : values_.calls().subspan(1)) services_.push_back(ctx.group(call.target).front());
  services_.push_back(ctx.group(values_.calls().front().target).front());
  if (const auto* kept = ctx.storage().read<std::vector<Route>>(kMapCell)) adopt(ctx, *kept);
  if (!is_ignorant_) declare_mirrors(ctx);
  show(ctx);
}

// Without its map it cannot know what has moved.
void Facade::on_restart(Context& ctx) {
  is_ignorant_ = ctx.storage().read<std::vector<Route>>(kMapCell) == nullptr;
  on_start(ctx);
}

void Facade::on_news(Context& ctx, NodeId from, const RouteNews& news) {
  controller_ = from;
  is_ignorant_ = false;
  adopt(ctx, *news.routes);
  report(ctx, from);
}

void Facade::report(Context& ctx, NodeId controller) {
  std::vector<RouteReport::Of> all(routes());
  for (std::size_t route = 0; route < routes(); ++route)
    all[route] = {services_[route], map_[route], std::exchange(seen_[route], {}), latest_[route]};
  const auto captures = values_.has("captures") ? ctx.group(values_.word("captures")) : std::span<const NodeId>();
  ctx.send(controller, RouteReport{std::make_shared<const std::vector<RouteReport::Of>>(std::move(all)), captures});
}

void Facade::adopt(Context& ctx, const std::vector<Route>& routes) {
  bool is_new = false;
  for (std::size_t route = 0; route < routes.size(); ++route) {
    if (!map_.adopt(route, routes[route])) continue;
    is_new = true;
    seen_[route] = {};
    const Route& now = map_[route];
    ctx.record(kRouteSet,
               {.service = services_[route], .stage = now.step.stage, .share = now.step.share, .epoch = now.epoch});
  }
  if (!is_new) return;
  declare_mirrors(ctx);
  std::vector<Route> kept;
  kept.reserve(routes.size());
  for (std::size_t route = 0; route < routes.size(); ++route) kept.push_back(map_[route]);
  ctx.storage().write(kMapCell, std::move(kept), kDefaultWireSize);
  ctx.storage().sync();
  for (std::vector<std::uint32_t>& waiting : waiting_)
    for (const std::uint32_t slot : std::exchange(waiting, {})) pass(ctx, slot);
}

void Facade::declare_mirrors(Context& ctx) const {
  using enum Mirroring::State;
  const NodeId legacy = services_.back();
  for (std::size_t route = 0; route < routes(); ++route) {
    const Stage stage = map_[route].step.stage;
    const Mirroring::State state = dual_writes_ == DualWrites::none || values_.has("captures") ? apart
                                   : stage == Stage::legacy                                    ? only_first
                                   : stage == Stage::retired                                   ? only_second
                                                                                               : both;
    const KeyShare keys{static_cast<std::int64_t>(routes()), static_cast<std::int64_t>(route)};
    journal(ctx).mirrors(ctx.self(), {legacy, services_[route], keys, state});
  }
}

// It learns from the refusal which epoch holds, and asks what that one says. Only a directly called service refuses in
// this way: the redirects of Raft and shards carry epochs of their own.
void Facade::on_redirect(Context& ctx, const CallRequest& request, NodeId, const Redirect& redirect) {
  std::int64_t& latest = latest_[route_of(request.operation)];
  if (!bears_epochs_ || is_through_calls_ || redirect.epoch <= latest) return;
  latest = redirect.epoch;
  if (controller_ != kNoNode) report(ctx, controller_);
}

}  // namespace orrery::strangler
