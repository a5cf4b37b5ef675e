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
    return "follows: the group that is followed keeps no `data`";
  if (parameter == "subscribes_to" && named.integer("partitions") > 1)
    return "subscribes_to: a read-model reads a topic of one partition, so that it has one position in it";
  return {};
}

// A relay needs changes that are still there when it looks.
std::string contradiction_of_relay(std::string_view parameter, const ParameterValues& named) {
  const bool is_service = parameter == "follows" && named.declared().find("feed.outbox") != nullptr;
  if (is_service && !named.boolean("feed.outbox"))
    return "follows: the group that is followed has no outbox, so that there is nothing to relay";
  return contradiction_of_source(parameter, named);
}

const std::vector<NodeKind>& kinds() {
  static const std::vector<NodeKind> kinds{
      {.name = "read-model",
       .pattern = "cqrs",
       .help = "a service that answers queries from a view of another group's data, and follows its changes",
       .parameters = &ReadModel::parameters(),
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
       .is_read_replica = true},
      {.name = "relay",
       .pattern = "cqrs",
       .help = "passes the changes of a store on to a topic: from its outbox, or by change capture from its log",
       .parameters = &Relay::parameters(),
       .events = Relay::events,
       .messages = message_types<TakeUnsent, MarkSent, Fetch, ConfirmRead, pubsub::Produce, pubsub::AskMetadata>(),
       .make = Relay::make,
       .make_checkers = relay_checkers,
       .contradiction = Relay::contradiction,
       .tie_contradiction = contradiction_of_relay},
      {.name = "query-router",
       .pattern = "cqrs",
       .help =
           "sends commands to the group that decides and queries to copies of its data, and knows what to do where a "
           "copy is behind its reader",
       .parameters = &QueryRouter::parameters,
       .fields = QueryRouter::fields,
       .events = QueryRouter::events,
       .messages = message_types<ServiceCall, ServiceAnswer, HealthReport>(),
       .make = QueryRouter::make,
       .contradiction = QueryRouter::contradiction,
       .serves = true,
       .weakens_reads = true,
       .calls = true,
       .orders = QueryRouter::orders}};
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
              .help = "has read models build their view anew, from the first change on, beside the one that they serve",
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
           .everyday = "A library has one catalogue in which the librarian enters every book, and printed lists by "
                       "author and by "
                       "subject on every floor. Readers look at the lists and never disturb the librarian; a book that "
                       "came this "
                       "morning is not in them yet.",
           .does =
               "One model takes commands, checks them and decides. Others follow its changes and answer queries, each "
               "in the shape that its readers need. The two sides have their own data and their own machines.",
           .good_for = "systems that are read far more often than written, or whose questions look nothing like their "
                       "rules: shops, timelines, reports.",
           .costs =
               "Between the two sides lies a distance: a reader may not find what he has just written. The way from "
               "one to the other must lose nothing, double nothing and be made anew when the view changes.",
           .systems =
               "Projections of Marten, Axon and EventStoreDB, change capture with Debezium into Elasticsearch, read "
               "replicas of PostgreSQL and MongoDB with causal sessions.",
           .first = "cqrs/my-own-order"},
      .terms = {{"projection",
                 "a view that is made for reading, and kept up to date from the changes of the side that writes"},
                {"stale", "said of a read that misses a write which was acknowledged before the read began"}},
      .kinds = kinds(),
      .metrics = {&projection_metrics, &view_metrics, &relay_metrics, &backlog_metrics},
      .orders = kOrders};
  return pattern;
}

}  // namespace orrery
