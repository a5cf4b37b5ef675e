// CQRS: one side takes commands and decides, the other answers queries from views of what was decided.
#include "parts/kit/pattern.h"
#include "engine/faults/command_offers.h"
#include "engine/faults/fault_effects.h"
#include "engine/faults/selector.h"
#include "parts/pubsub/stalled_changes.h"
#include "parts/events/cqrs_events.h"
#include "patterns/cqrs/cqrs_metrics.h"
#include "patterns/cqrs/query_router.h"
#include "patterns/cqrs/read_model.h"
#include "patterns/cqrs/relay.h"
#include "patterns/cqrs/unfinished_work.h"
#include "patterns/cqrs/view_checkers.h"
#include "patterns/cqrs/view_matches_source.h"
#include "parts/pubsub/handout_messages.h"
#include "parts/pubsub/kafka/broker_messages.h"
#include "parts/pubsub/mqtt/mqtt_messages.h"
#include "parts/database/database_kind.h"
#include "parts/data/outbox.h"
#include "parts/election/elected_node.h"
#include "parts/protocol/health_probe.h"

namespace orrery {
namespace {

std::vector<std::unique_ptr<Checker>> view_checkers(const CheckedGroup& group) {
  std::vector<std::unique_ptr<Checker>> checkers;
  checkers.push_back(std::make_unique<ViewMatchesSource>(group));
  checkers.push_back(std::make_unique<EntityOrder>(group));
  checkers.push_back(std::make_unique<RebuildCaughtUp>(group.nodes));
  checkers.push_back(
      std::make_unique<QueriesChangeNothing>(EventPath(*group.values, group.nodes.size()).store_nodes()));
  checkers.push_back(std::make_unique<StalledChanges>(group));
  return checkers;
}

std::vector<std::unique_ptr<Checker>> relay_checkers(const CheckedGroup& group) {
  std::vector<std::unique_ptr<Checker>> checkers;
  checkers.push_back(std::make_unique<StalledChanges>(group));
  if (group.values->has("confirm_every")) checkers.push_back(std::make_unique<ConfirmedIsCheckpointed>(group.nodes));
  return checkers;
}

// What the adapters of the event sources and brokers send, and the kind's own messages.
template <Message... Own>
std::vector<const MessageType*> with_adapter_messages() {
  using namespace pubsub;
  return message_types<Own..., Fetch, AskMetadata, FetchMessages, Subscribe, Acknowledge, MqttConnect, MqttSubscribe,
                       MqttPublish, MqttAck, MqttPing, MqttDisconnect>();
}

constexpr FollowedProduct kRelayFollows[] = {
    {.product = "Debezium 3.4 for PostgreSQL",
     .checked = "its pull requests and public descriptions of its settings; no recorded traces",
     .not_modelled = "schema changes; heartbeats; incremental snapshots. A snapshot publishes every past change again, "
                     "as for an outbox table, instead of one event for each row",
     .setting = "reads: capture"}};
constexpr FollowedProduct kReadModelFollows[] = {
    {.product = "the gap-aware tracking token of Axon Framework 4",
     .checked = "public reports of missed events; no recorded traces",
     .not_modelled = "maxGapOffset and the cleaning threshold; segments and token claims",
     .setting = "projection.gaps: remember"}};

const std::vector<NodeKind>& kinds() {
  static const std::vector<NodeKind> kinds{
      with_election({.name = "read-model",
       .pattern = "cqrs",
       .help = "Answers queries from its own copy of the data, called a view. It updates the view asynchronously with "
               "changes from a store or a topic",
       .parameters = &ReadModel::parameters(),
       .uses = {.service_time = true, .disk = true, .wall_clock = true},
       .fields = ReadModel::fields(),
       .events = ReadModel::events(),
       .messages = with_adapter_messages<ServiceCall, ServiceAnswer, HealthReport, ViewLeads, pubsub::Produce>(),
       .make = ReadModel::make,
       .make_checkers = view_checkers,
       .contradiction = ReadModel::contradiction,
       .misfit = ReadModel::misfit,
       .server = ServerRole{.serves_copies = true},
       .caller = CallerRole{.routing = Service::routing},
       .store = StoreRole{.form = StoreRole::Form::view},
       .consumer =
           ConsumerRole{.effect = ConsumerRole::Effect::view,
                        .shares_work = [](const ParameterValues& values) { return values.boolean("partitioned"); }},
       .orders = ReadModel::orders(),
       .main_settings = {"subscribes_to", "projection.service_time", "projection.commit", "projection.gaps",
                         "projection.idempotent"},
       .follows = kReadModelFollows,
       .count = against(harms::kStalls, "<count*2>"),
       .conditions = {{"queue.target queue.interval", "queue.discipline: codel"},
                      {"calling hold_worker", "calls"},
                      {"idle_timeout", "a caller with connection_pool or a caller with tls"},
                      {"idempotency_ttl", "idempotent"},
                      {"lock.max_holders", "lock.per: key"},
                      {"projection.gap_timeout", "projection.gaps: wait|remember"},
                      {"projection.gap_clock", "projection.gaps: remember"},
                      {"projection.gap_clock", "projection.gap_timeout"},
                      {"projection.on_failure", "projection.poison_key or projection.poison_rate"}},
       .risks = {{LossCause::discarded, 10, "", "projection.on_failure", "skip", "skipped",
                  "skips a change that it cannot apply"},
                 {LossCause::discarded, 10, "", "projection.idempotent", "true", "ignored",
                  "takes a late increment for a repeated one"},
                 {LossCause::passed, 30, Risk::kCrash, "projection.commit", "before-view", "skipped",
                  "saves its position before its view", true},
                 {LossCause::passed, 30, "", "projection.gaps", "skip", "skipped", "passes a gap in the log for good"},
                 {LossCause::passed, 30, "", "projection.gap_timeout", "", "skipped",
                  "stops waiting for a gap in the log"},
                 {LossCause::gone, 180, Risk::kCrash, "projection.commit", "before-view", "skipped",
                  "saves its position before its view", true}}}),
      with_election(
          {.name = "relay",
           .pattern = "cqrs",
           .help = "Publishes a store's changes to a topic. It either polls a table of unsent messages (transactional "
                   "outbox) or reads the store's log (change data capture)",
           .parameters = &Relay::parameters(),
           .uses = {.service_time = true, .disk = true},
           .events = Relay::events,
           .messages = with_adapter_messages<TakeUnsent, MarkSent, ConfirmRead, BeginSnapshot, pubsub::Produce>(),
           .make = Relay::make,
           .make_checkers = relay_checkers,
           .contradiction = Relay::contradiction,
           .misfit = Relay::misfit,
           .consumer =
               ConsumerRole{
                   .effect = ConsumerRole::Effect::relay,
                   .shares_work = [](const ParameterValues& values) { return values.word("shares") != "nothing"; }},
           .main_settings = {"subscribes_to", "publishes_to", "reads", "shares", "poll", "commit_every"},
           .follows = kRelayFollows,
           .count = against(harms::kBacklog, "<count*2>"),
           .conditions = {{"poll lock", "reads: auto|outbox"},
                          {"lock", "shares: messages"},
                          {"commit_every confirm_every confirms on_missing_offset on_lost_position",
                           "reads: auto|capture"}},
           .risks = {{LossCause::passed, 50, Risk::kCrash, "on_missing_offset", "latest", "skipped",
                      "continues with the newest message when it has no valid position"},
                     {LossCause::passed, 50, Risk::kCrash, "confirms", "published", "skipped",
                      "lets the store delete log entries before it has saved its position"},
                     {LossCause::passed, 120, Risk::kCrash, "on_missing_offset", "latest", "skipped after a restart",
                      "had saved no position before it went down", false, Risk::When::around},
                     {LossCause::gone, 220, Risk::kCrash, "on_missing_offset", "latest", "skipped after a restart",
                      "had saved no position before it went down", false, Risk::When::around},
                     {LossCause::gone, 50, "", "acks", "none", "not delivered",
                      "does not wait for the broker's acknowledgement", false, Risk::When::on_the_way},
                     {LossCause::gone, 80, "partition_led", "acks", "leader", "truncated",
                      "does not wait for the broker's replicas", false, Risk::When::later, "replicas"},
                     {LossCause::gone, 110, "partition_led", "acks", "leader", "truncated after an election",
                      "trusts the acknowledgement of a leader that has been replaced", false, Risk::When::around,
                      "replicas"}}}),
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
       .server = ServerRole{.is_proxy = true, .serves_copies = true},
       .caller = CallerRole{.routing = Routing::by_operation},
       .orders = QueryRouter::orders,
       .main_settings = {"primary", "reads", "on_stale", "max_wait"},
       .count = against(harms::kStalls, "<count*2>"),
       .conditions = {{"on_stale max_wait", "reads: copies"}, {"max_wait", "on_stale: wait"}}},
      database::database_kind()};
  return kinds;
}

FaultUndo strike_rebuild(FaultEffects& effects, const FaultHit& hit, const ParameterValues&) {
  for (const NodeId node : hit.nodes) effects.world().order(node, {cqrs::kRebuild, kNoNode});
  return {};
}

constexpr CommandOffers kRebuildOffers{{.label = "Rebuild the projection of {name}"}};

std::span<const FaultVerb> admin_commands() {
  static const FaultVerb all[] = {
      FaultVerb{.name = "rebuild",
                .target = FaultTarget::nodes,
                .lasting = false,
                .options = &kNoOptions,
                .help =
                    "Admin command: each selected read model builds a new copy of its data by replaying all changes. "
                    "It answers queries from the old copy until the new one catches up",
                .strike = strike_rebuild,
                .may_draw = runs,
                .order = cqrs::kRebuild,
                .example = "page",
                .offers = &kRebuildOffers},
      database::switchover_verb(), database::promote_verb()};
  return all;
}

std::vector<Clue> cqrs_clues() {
  using namespace harms;
  return {{cqrs::kResumed, Clue::origin, kRepeats | kLoss, "{node} resumed from its last checkpoint"},
          {cqrs::kRelayBegan, Clue::origin, kRepeats, "{node} resumed relaying at {time}, from the position last saved",
           [](const Record& began) { return began.time.seconds() > 1; }},
          {cqrs::kTooOld, Clue::refusal, kRequests, "{nodes} did not yet have the versions that readers required"}};
}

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
           .first = "cqrs/first-own-write"},
      .kinds = kinds(),
      .metrics = {&projection_metrics, &view_metrics, &relay_metrics, &backlog_metrics, &database::replication_metrics,
                  &database::database_metrics, &unfinished_work_metrics},
      .orders = admin_commands(),
      .clues = cqrs_clues()};
  return pattern;
}

}  // namespace orrery
