// Strangler fig: a system is replaced part by part, while people use it.
#include <algorithm>

#include "base/text/words.h"
#include "engine/faults/command_offers.h"
#include "parts/data/log_capture.h"
#include "parts/data/store_copy.h"
#include "parts/election/elected_node.h"
#include "parts/kit/linearizability.h"
#include "parts/kit/pattern.h"
#include "parts/protocol/health_probe.h"
#include "parts/sharding/sharding_messages.h"
#include "patterns/strangler_fig/change_capture.h"
#include "patterns/strangler_fig/facade.h"
#include "patterns/strangler_fig/migration.h"
#include "patterns/strangler_fig/reconciler.h"
#include "patterns/strangler_fig/route_offers.h"
#include "patterns/strangler_fig/route_orders.h"
#include "patterns/strangler_fig/strangler_checkers.h"
#include "patterns/strangler_fig/strangler_events.h"
#include "patterns/strangler_fig/strangler_metrics.h"
#include "patterns/strangler_fig/systems.h"

namespace orrery {

using namespace strangler;

namespace {

// No call: then only the checkers' names are wanted, as while a faulty scenario is read.
std::vector<std::unique_ptr<Checker>> facade_checkers(const CheckedGroup& group) {
  const RoutedStores stores(*group.values);
  const std::size_t keys_per_user = Facade::keys_per_user(*group.values);
  std::vector<std::unique_ptr<Checker>> checkers;
  checkers.push_back(std::make_unique<OneAnswer>(group.nodes, group.clients));
  checkers.push_back(std::make_unique<ShadowWithoutSideEffects>(group.nodes, stores, effects_behind(*group.values)));
  if (group.values->word("shadow.copies") == "beside")
    checkers.push_back(std::make_unique<ShadowAddsNoLatency>(group.nodes));
  checkers.push_back(std::make_unique<StickyCanary>(group.nodes, keys_per_user));
  const Audience audience = Facade::audience(*group.values);
  checkers.push_back(std::make_unique<SharesHold>(group.nodes, keys_per_user, audience));
  checkers.push_back(std::make_unique<RetiredIsSilent>(group.nodes, keys_per_user));
  if (!group.values->has("captures")) return checkers;
  std::vector<NodeId> routers = group.nodes;
  for (const auto& [parameter, capture] : group.ties) routers.insert(routers.end(), capture.begin(), capture.end());
  checkers.push_back(std::make_unique<SingleSystemOfRecord>(routers, stores, audience));
  BothSidesAgree::Backfill backfill;
  // The reference makes the checkers of a facade that is in no system.
  if (const GroupSpec* capture = system_of(*group.values).linked(*group.values, "captures")) {
    const auto has_size = [](const GroupSpec* store) { return store->values.has("data_size"); };
    backfill = {std::ranges::any_of(systems_behind(capture->values).front().stores, has_size),
                capture->values.duration("backfill.pause")};
  }
  checkers.push_back(std::make_unique<BothSidesAgree>(routers, stores, audience, backfill));
  // Where the data of both systems are kept alike, users must not notice which of them answers.
  const std::vector<SystemBehind> systems = systems_behind(*group.values);
  if (group.has_plain_ways && holds_values(systems) && std::ranges::none_of(systems, &SystemBehind::has_stale_reads))
    checkers.push_back(std::make_unique<Linearizability>(group.origins));
  return checkers;
}

constexpr FollowedProduct kFacadeFollows[] = {
    {.product = "split_clients of nginx 1.22.1",
     .checked = "recorded traces",
     .not_modelled = "routing by header; nginx's own retries, buffering and connection limits"}};
constexpr FollowedProduct kMigrationFollows[] = {
    {.product = "the canary analysis of Flagger 1, and the response comparison of Diffy",
     .checked = "public descriptions and bug reports; no recorded traces",
     .not_modelled = "webhooks; PromQL; scrape delays and outages of the monitoring system. A check without traffic is "
                     "undecided, whereas Flagger fails it (guards.silence: bad)"}};

const std::vector<NodeKind>& kinds() {
  static const std::vector<NodeKind> kinds{
      {.name = "facade",
       .pattern = "strangler-fig",
       .help = "Proxy in front of a legacy system and the new services that replace it. It decides which of them "
               "receives each request",
       .parameters = &Facade::parameters,
       .uses = {.service_time = true, .disk = true},
       .fields = Facade::fields,
       .events = Facade::events,
       .messages = message_types<ServiceCall, ServiceAnswer, HealthReport, RouteReport>(),
       .make = Facade::make,
       .make_checkers = facade_checkers,
       .contradiction = Facade::contradiction,
       .misfit = facade_misfit,
       .server = ServerRole{.is_proxy = true},
       .caller = CallerRole{.routing = Routing::own_rule},
       .orders = Facade::orders,
       .main_settings = {"captures", "dual_writes", "shadow.copies", "shadow.sample", "fencing"},
       .follows = kFacadeFollows,
       .count = against(harms::kStalls, "<count*2>"),
       .conditions = {{"fencing", "captures"}, {"dual_writes", "a migration"}},
       .risks = {{LossCause::erased, 80, "", "fencing", "false", "overwritten",
                  "lets both systems accept a user's writes during a move"},
                 {LossCause::erased, 80, "half_written", "dual_writes", "", "written to one system only",
                  "writes to both systems without a transaction"},
                 {LossCause::left_behind, 40, "half_written", "dual_writes", "", "written to one system only",
                  "writes to both systems without a transaction"},
                 {LossCause::left_behind, 40, "", "", "", "left in a store that no longer serves the key",
                  "moves users to a store that lacks their writes[; a change-capture under `captures` copies them]"}}},
      {.name = "migration",
       .pattern = "strangler-fig",
       .help = "Controller that moves traffic from the legacy system to new services step by step. It moves the "
               "traffic back if a new service fails its checks",
       .parameters = &Migration::parameters,
       .fields = Migration::fields,
       .events = Migration::events,
       .messages = message_types<RouteNews, Drain, BacklogQuery>(),
       .make = Migration::make,
       .contradiction = Migration::contradiction,
       .misfit = migration_misfit,
       .orders = Migration::orders,
       .is_single = true,
       .main_settings = {"plan", "interval", "max_concurrent", "guards.requests", "guards.errors", "guards.latency",
                         "guards.metrics"},
       .follows = kMigrationFollows,
       .conditions = {{"guards.window guards.on_breach", "guards.metrics"}}},
      with_election({.name = "change-capture",
       .pattern = "strangler-fig",
       .help = "Keeps the data of the legacy system and the new services in sync. It copies the existing data (a "
               "backfill), then copies later changes in both directions",
       .parameters = &ChangeCapture::parameters,
       .uses = {.service_time = true, .disk = true},
       .fields = ChangeCapture::fields,
       .events = ChangeCapture::events,
       .messages = message_types<ServiceCall, Fetch, ConfirmRead, BeginSnapshot, CopyKeys, Backfilled, Drained,
                                 BacklogReport, database::LagQuery, sharding::AskMap>(),
       .make = ChangeCapture::make,
       .contradiction = ChangeCapture::contradiction,
       .misfit = capture_misfit,
       .caller = CallerRole{.routing = Routing::own_rule, .mirrored_kind = "facade"},
       .consumer = ConsumerRole{.effect = ConsumerRole::Effect::relay},
       .orders = ChangeCapture::orders,
       .main_settings = {"lag", "reverse", "backfill.batch", "backfill.pause", "backfill.max_lag"},
       .conditions = {{"backfill.throttle", "backfill.max_lag"}},
       .risks = {{LossCause::left_behind, 30, "", "reverse", "false", "left in a store that no longer serves the key",
                  "does not copy changes back to the legacy system"}}}),
      {.name = "reconciler",
       .pattern = "strangler-fig",
       .help = "Scans the legacy and new stores for entities that differ (data drift), and optionally repairs them",
       .parameters = &Reconciler::parameters,
       .fields = Reconciler::fields,
       .events = Reconciler::events,
       .messages = message_types<ServiceCall>(),
       .make = Reconciler::make,
       .contradiction = Reconciler::contradiction,
       .misfit = reconciler_misfit,
       .caller = CallerRole{.routing = Routing::own_rule, .mirrored_kind = "facade"},
       .orders = Reconciler::orders,
       .main_settings = {"entities", "every", "repair", "recheck_after"}}};
  return kinds;
}

constexpr CommandOffers kSetRouteOffers{{.label = "Advance {name} one step",
                                         .subject = CommandSubject::other_group,
                                         .option = "route",
                                         .related = routes_of_migration,
                                         .preset_at = options_to_advance},
                                        {.label = "Roll back {name}",
                                         .subject = CommandSubject::other_group,
                                         .option = "route",
                                         .related = routes_of_migration,
                                         .preset = "state: legacy"},
                                        {.label = "Set the stage of {name}",
                                         .subject = CommandSubject::other_group,
                                         .option = "route",
                                         .related = routes_of_migration}};
constexpr CommandOffers kReleaseRouteOffers{{.label = "Resume the rollout of {name}",
                                             .subject = CommandSubject::other_group,
                                             .option = "route",
                                             .related = routes_of_migration}};

constexpr FaultVerb kOrders[] = {
    FaultVerb{.name = kSetRoute,
              .target = FaultTarget::nodes,
              .lasting = false,
              .options = &set_route_options,
              .help = "Admin command: move the rollout of one new service (`route`) to a given stage (`state`). The "
                      "rollout stays there until a release-route command",
              .strike = strike_set_route,
              .may_draw = runs,
              .objection = objection_to_route_order,
              .order = kSetRoute,
              .example = "migration",
              .offers = &kSetRouteOffers},
    FaultVerb{.name = kReleaseRoute,
              .target = FaultTarget::nodes,
              .lasting = false,
              .options = &release_route_options,
              .help = "Admin command: resume the automatic rollout of one new service (`route`) from its current step, "
                      "after a set-route command or a rollback",
              .strike = strike_release_route,
              .may_draw = runs,
              .objection = objection_to_route_order,
              .order = kReleaseRoute,
              .example = "migration",
              .offers = &kReleaseRouteOffers}};

std::vector<Clue> strangler_fig_clues() {
  using namespace harms;
  return {{kHalfWritten, Clue::origin, kLoss, "dual writes of {group} reached only one of the two systems"},
          {kCopied, Clue::origin, harms::of(Harm::mechanism), "{target} got shadow requests, whose answers no user sees"},
          {kChangeBlocked, Clue::origin, kLoss | kRequests, "{group} stopped copying an entity whose earlier events {target} lacks"},
          {kBatchBackfilled, Clue::origin, 0, "{group} was backfilling {target}"},
          {kRolledBack, Clue::recovery, kRequests | harms::kWrong,
           "{group} rolled {target} back[ for its {b||errors|latency|differing responses}] at {time}"}};
}

}  // namespace

const Pattern& strangler_fig_pattern() {
  static const Pattern pattern{
      .name = "strangler-fig",
      .explanation = {.title = "Strangler fig",
                      .everyday = "A strangler fig grows around a host tree, branch by branch, until it stands on its "
                                  "own and the host is gone.",
                      .does = "A facade routes each request to the legacy system or to a new service. One route at a "
                              "time, the new service receives shadow traffic, then a canary percentage of the users, "
                              "then all of them. A failed check rolls the route back.",
                      .good_for = "replacing a system that cannot be taken offline, in small reversible steps.",
                      .costs = "Both systems run in parallel for a long time, their data must stay in sync, and every "
                               "request depends on the facade.",
                      .systems =
                          "nginx's split_clients and mirror, Envoy's request mirroring, GitHub's Scientist, Twitter's "
                          "Diffy, Flagger.",
                      .first = "strangler-fig/first-migration"},
      .kinds = kinds(),
      .metrics = {&facade_metrics, &reconciler_metrics, &migration_metrics},
      .orders = kOrders,
      .clues = strangler_fig_clues()};
  return pattern;
}

}  // namespace orrery
