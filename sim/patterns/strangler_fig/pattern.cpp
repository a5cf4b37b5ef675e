// Strangler fig: a system is replaced part by part, while people use it.
#include <algorithm>

#include "core/words.h"
#include "kit/pattern.h"
#include "kit/linearizability.h"
#include "patterns/strangler_fig/change_capture.h"
#include "patterns/strangler_fig/facade.h"
#include "patterns/strangler_fig/migration.h"
#include "patterns/strangler_fig/reconciler.h"
#include "patterns/strangler_fig/route_orders.h"
#include "patterns/strangler_fig/strangler_checkers.h"
#include "patterns/strangler_fig/strangler_events.h"
#include "patterns/strangler_fig/strangler_metrics.h"

namespace orrery {

using namespace strangler;

namespace {

// No call: then only the checkers' names are wanted, as while a faulty scenario is read.
std::vector<std::unique_ptr<Checker>> facade_checkers(const CheckedGroup& group) {
  const std::size_t routes = std::max<std::size_t>(2, group.values->calls().size()) - 1;
  std::vector<std::unique_ptr<Checker>> checkers;
  checkers.push_back(std::make_unique<OneAnswer>(group.nodes, group.clients));
  checkers.push_back(std::make_unique<CopyWithoutEffect>(group.nodes));
  if (group.values->word("shadow.copies") == "beside")
    checkers.push_back(std::make_unique<CopyDelaysNobody>(group.nodes));
  checkers.push_back(std::make_unique<UsersStay>(group.nodes, routes));
  const Audience audience = Facade::audience(*group.values);
  checkers.push_back(std::make_unique<SharesHold>(group.nodes, routes, audience));
  checkers.push_back(std::make_unique<RetiredIsSilent>(group.nodes, routes));
  if (!group.values->has("captures")) return checkers;
  std::vector<std::string> groups;
  for (const Call& call : group.values->calls()) groups.push_back(call.target);
  groups.resize(routes + 1);
  checkers.push_back(std::make_unique<OneRecord>(RoutedStores(groups), audience));
  checkers.push_back(std::make_unique<BothSidesAgree>(RoutedStores(groups), audience));
  // Where the data of both systems are kept alike, users must not notice which of them answers.
  if (group.has_plain_ways)
    checkers.push_back(std::make_unique<Linearizability>(group.origins, Linearizability::kLimit, group.keys));
  return checkers;
}

std::vector<std::string> rollout_steps(const ParameterValues& values, std::string_view router) {
  std::vector<std::string> steps;
  if (values.word("facades") != router) return steps;
  std::string plan = values.word("plan");
  std::replace(plan.begin(), plan.end(), ',', ' ');
  for (const std::string_view step : words(plan))
    if (step == "shadow" || step.ends_with('%')) steps.emplace_back(step);
  return steps;
}

const std::vector<NodeKind>& kinds() {
  static const std::vector<NodeKind> kinds{
      {.name = "facade",
       .pattern = "strangler-fig",
       .help = "stands before an old system and the services that replace it, and gives each request to one of them",
       .parameters = &Facade::parameters,
       .fields = Facade::fields,
       .events = Facade::events,
       .messages = message_types<ServiceCall, ServiceAnswer, RouteReport>(),
       .make = Facade::make,
       .make_checkers = facade_checkers,
       .contradiction = Facade::contradiction,
       .serves = true,
       .calls = true,
       .chooses = true,
       .orders = Facade::orders,
       .migrates_routes = true},
      {.name = "migration",
       .pattern = "strangler-fig",
       .help = "moves the routes of facades to the new services, step by step, as its plan and its guards say",
       .parameters = &Migration::parameters,
       .fields = Migration::fields,
       .events = Migration::events,
       .messages = message_types<RouteNews, Drain>(),
       .make = Migration::make,
       .contradiction = Migration::contradiction,
       .orders = Migration::orders,
       .rollout_steps = rollout_steps},
      {.name = "change-capture",
       .pattern = "strangler-fig",
       .help = "writes every change of one system's data to the other one: backfill, live changes and the way back",
       .parameters = &ChangeCapture::parameters,
       .fields = ChangeCapture::fields,
       .events = ChangeCapture::events,
       .messages = message_types<ServiceCall, Fetch, CopyKeys, Backfilled, Drained>(),
       .make = ChangeCapture::make,
       .contradiction = ChangeCapture::contradiction,
       .calls = true,
       .chooses = true,
       .orders = ChangeCapture::orders},
      {.name = "reconciler",
       .pattern = "strangler-fig",
       .help = "looks through the data of both systems, counts what has drifted apart, and mends it",
       .parameters = &Reconciler::parameters,
       .fields = Reconciler::fields,
       .events = Reconciler::events,
       .messages = message_types<ServiceCall>(),
       .make = Reconciler::make,
       .contradiction = Reconciler::contradiction,
       .calls = true,
       .chooses = true,
       .orders = Reconciler::orders}};
  return kinds;
}

constexpr FaultVerb kOrders[] = {
    FaultVerb{.name = kSetRoute,
              .target = FaultTarget::nodes,
              .lasting = false,
              .options = &set_route_options,
              .help = "the controller puts `route` into a state, and leaves it there until it is released",
              .strike = strike_set_route,
              .may_draw = runs,
              .objection = objection_to_route_order,
              .order = kSetRoute,
              .example = "migration"},
    FaultVerb{.name = kReleaseRoute,
              .target = FaultTarget::nodes,
              .lasting = false,
              .options = &release_route_options,
              .help = "the controller goes on with `route` by its plan, from where it stands",
              .strike = strike_release_route,
              .may_draw = runs,
              .objection = objection_to_route_order,
              .order = kReleaseRoute,
              .example = "migration"}};

}  // namespace

const Pattern& strangler_fig_pattern() {
  static const Pattern pattern{
      .name = "strangler-fig",
      .explanation =
          {.title = "Strangler fig",
           .everyday = "A railway station is rebuilt while trains run: platform by platform, with signs that tell each "
                       "traveller where to go today, and the old platform is torn down when nobody needs it any more.",
           .does = "A facade stands before the old system and gives each request to it or to a new service. Route by "
                   "route the new one first answers copies that are only compared, then a few users, then all; at any "
                   "time it can go back.",
           .good_for = "replacing a system that cannot be switched off, in steps that are small enough to be undone.",
           .costs = "Both systems run side by side for a long time, their data must be kept alike, and every request "
                    "goes through the facade.",
           .systems = "nginx's split_clients and mirror, Envoy's request mirroring, GitHub's Scientist, Twitter's "
                      "Diffy, Flagger.",
           .first = "strangler-fig/whole-shop"},
      .terms = {{"canary",
                 "a small share of the users that is sent to a new service first, so that its faults hurt few"},
                {"backfill", "copying the data that was there before changes began to be written to both systems"}},
      .kinds = kinds(),
      .metrics = {&facade_metrics, &reconciler_metrics, &migration_metrics},
      .orders = kOrders};
  return pattern;
}

}  // namespace orrery
