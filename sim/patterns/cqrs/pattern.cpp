// CQRS: one side takes commands and decides, the other answers queries from views of what was decided.
#include "faults/fault_effects.h"
#include "faults/selector.h"
#include "kit/pattern.h"
#include "patterns/cqrs/cqrs_events.h"
#include "patterns/cqrs/cqrs_metrics.h"
#include "patterns/cqrs/query_router.h"
#include "patterns/cqrs/read_model.h"
#include "patterns/cqrs/relay.h"
#include "patterns/cqrs/view_checkers.h"
#include "patterns/cqrs/view_is_fold.h"
#include "services/protocol/health_probe.h"

namespace orrery {
namespace {

// The stores that a group follows; none where it subscribes to a topic, or where somebody only asks which checkers
// there are.
std::vector<NodeId> followed(const CheckedGroup& group) {
  const auto stores = group.ties.find("follows");
  return stores == group.ties.end() ? std::vector<NodeId>() : stores->second;
}

std::vector<std::unique_ptr<Checker>> view_checkers(const CheckedGroup& group) {
  std::vector<std::unique_ptr<Checker>> checkers;
  checkers.push_back(std::make_unique<ViewIsFold>(group.nodes, followed(group)));
  checkers.push_back(std::make_unique<EntityOrder>(group.nodes));
  checkers.push_back(std::make_unique<RebuiltIsLive>(group.nodes));
  if (group.values->has("subscribes_to")) return checkers;
  checkers.push_back(std::make_unique<QueriesChangeNothing>(followed(group)));
  checkers.push_back(std::make_unique<ChangesArrive>(cqrs::kProjected, group.nodes, followed(group),
                                                     group.values->boolean("partitioned")));
  return checkers;
}

std::vector<std::unique_ptr<Checker>> relay_checkers(const CheckedGroup& group) {
  std::vector<std::unique_ptr<Checker>> checkers;
  checkers.push_back(std::make_unique<ChangesArrive>(cqrs::kRelayed, group.nodes, followed(group), true));
  if (group.values->has("confirm_every")) checkers.push_back(std::make_unique<ConfirmedIsKept>(group.nodes));
  return checkers;
}

std::string contradiction_of_source(std::string_view parameter, const ParameterValues& named) {
  const bool is_service = named.declared().find("data") != nullptr;
  if (parameter == "follows" && is_service && named.word("data") == "none")
    return "follows: the source group stores no data; set its `data`";
  if (parameter == "subscribes_to" && named.integer("partitions") > 1)
    return "subscribes_to: a read-model can only read a topic with one partition";
  return {};
}

// A relay needs changes that are still there when it looks.
std::string contradiction_of_relay(std::string_view parameter, const ParameterValues& named) {
  const bool is_service = parameter == "follows" && named.declared().find("feed.outbox") != nullptr;
  if (is_service && !named.boolean("feed.outbox"))
    return "follows: the source group has no outbox to relay; set its `feed.outbox` to true";
  return contradiction_of_source(parameter, named);
}

const std::vector<NodeKind>& kinds() {
  static const std::vector<NodeKind> kinds{
      {.name = "read-model",
       .pattern = "cqrs",
       .help = "Answers queries from its own copy of the data, called a view. It updates the view asynchronously with "
               "changes from a store or a topic",
       .parameters = &ReadModel::parameters(),
       .uses = {.service_time = true, .disk = true, .wall_clock = true},
       .fields = ReadModel::fields(),
       .events = ReadModel::events(),
       .messages =
           message_types<ServiceCall, ServiceAnswer, HealthReport, Fetch, pubsub::AskMetadata, pubsub::FetchMessages>(),
       .make = ReadModel::make,
       .make_checkers = view_checkers,
       .contradiction = ReadModel::contradiction,
       .tie_contradiction = contradiction_of_source,
       .serves = true,
       .weakens_reads = true,
       .calls = true,
       .orders = ReadModel::orders(),
       .is_read_replica = true,
       .main_settings = {"follows", "subscribes_to", "projection.time", "projection.checkpoint", "projection.gaps",
                         "projection.repeated"}},
      {.name = "relay",
       .pattern = "cqrs",
       .help = "Publishes a store's changes to a topic. It either polls a table of unsent messages (transactional "
               "outbox) or reads the store's log (change data capture)",
       .parameters = &Relay::parameters(),
       .uses = {.service_time = true, .disk = true},
       .events = Relay::events,
       .messages = message_types<TakeUnsent, MarkSent, Fetch, ConfirmRead, pubsub::Produce, pubsub::AskMetadata>(),
       .make = Relay::make,
       .make_checkers = relay_checkers,
       .contradiction = Relay::contradiction,
       .tie_contradiction = contradiction_of_relay,
       .main_settings = {"follows", "publishes_to", "reads", "shares", "poll", "save_every"}},
      {.name = "query-router",
       .pattern = "cqrs",
       .help = "Sends commands (writes) to the write model and queries (reads) to read models. If a read model is out "
               "of date, the router can wait or send the query elsewhere",
       .parameters = &QueryRouter::parameters,
       .fields = QueryRouter::fields,
       .events = QueryRouter::events,
       .messages = message_types<ServiceCall, ServiceAnswer, HealthReport>(),
       .make = QueryRouter::make,
       .contradiction = QueryRouter::contradiction,
       .serves = true,
       .weakens_reads = true,
       .calls = true,
       .orders = QueryRouter::orders,
       .main_settings = {"primary", "reads", "on_stale", "max_wait"}}};
  return kinds;
}

FaultUndo strike_rebuild(FaultEffects& effects, const FaultHit& hit, const ParameterValues&) {
  for (const NodeId node : hit.nodes) effects.world().order(node, {cqrs::kRebuild, kNoNode});
  return {};
}

constexpr FaultVerb kOrders[] = {
    FaultVerb{.name = "rebuild",
              .target = FaultTarget::nodes,
              .lasting = false,
              .options = &kNoOptions,
              .help = "Admin command: each selected read model builds a new copy of its data by replaying all changes. "
                      "It answers queries from the old copy until the new one catches up",
              .strike = strike_rebuild,
              .may_draw = runs,
              .order = cqrs::kRebuild,
              .example = "page"}};

}  // namespace

const Pattern& cqrs_pattern() {
  static const Pattern pattern{
      .name = "cqrs",
      .explanation =
          {.title = "CQRS: command query responsibility segregation",
           .everyday = "A restaurant has one line for ordering and another for pick-up. Each line is staffed for its "
                       "own job, but an order that was just placed takes a moment to reach the pick-up counter.",
           .does = "A write model validates and executes commands. Read models apply its changes asynchronously and "
                   "serve queries. The two sides have separate data and scale independently.",
           .good_for = "systems with far more reads than writes, or whose queries need a different data layout: "
                       "product catalogues, timelines, reports.",
           .costs = "Read models are eventually consistent, so a client may not see its own write. Projections must "
                    "not lose or duplicate changes, and must be rebuilt when their schema changes.",
           .systems = "Projections in Marten, Axon and EventStoreDB; change data capture with Debezium into "
                      "Elasticsearch; PostgreSQL read replicas; MongoDB causal sessions.",
           .first = "cqrs/my-own-order"},
      .kinds = kinds(),
      .metrics = {&projection_metrics, &view_metrics, &relay_metrics, &backlog_metrics},
      .orders = kOrders};
  return pattern;
}

}  // namespace orrery
