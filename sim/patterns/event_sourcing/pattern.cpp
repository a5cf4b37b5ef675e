// Event sourcing: what happened is kept, and what is follows from it.
#include "parts/kit/pattern.h"
#include "engine/faults/command_offers.h"
#include "parts/calls/policies.h"
#include "parts/pubsub/stalled_changes.h"
#include "patterns/event_sourcing/command_handler.h"
#include "patterns/event_sourcing/conserved_money.h"
#include "patterns/event_sourcing/no_old_events.h"
#include "patterns/event_sourcing/event_handler.h"
#include "parts/events/event_sourcing_events.h"
#include "patterns/event_sourcing/event_store.h"
#include "patterns/event_sourcing/invalid_states.h"
#include "patterns/event_sourcing/store_checkers.h"
#include "patterns/event_sourcing/store_metrics.h"
#include "patterns/event_sourcing/store_orders.h"
#include "parts/election/elected_node.h"
#include "parts/events/feed_source.h"
#include "parts/protocol/health_probe.h"

namespace orrery {
namespace {

// The nodes of the group that the parameter names; none where a kind is only described.
std::vector<NodeId> tied(const CheckedGroup& group, std::string_view parameter) {
  const auto found = group.ties.find(parameter);
  return found == group.ties.end() ? std::vector<NodeId>() : found->second;
}

std::vector<std::unique_ptr<Checker>> checkers_of_store(const CheckedGroup& group) {
  std::vector<std::unique_ptr<Checker>> checkers;
  checkers.push_back(std::make_unique<DenseVersions>(group.nodes));
  checkers.push_back(std::make_unique<ImmutableLog>(group.nodes));
  checkers.push_back(std::make_unique<FaithfulSnapshots>(group.nodes));
  checkers.push_back(std::make_unique<ValidAggregates>(group.nodes));
  checkers.push_back(
      std::make_unique<ConservedMoney>(group.nodes, ConservedMoney::parties_in(system_of(*group.values))));
  return checkers;
}

std::vector<std::unique_ptr<Checker>> checkers_of_event_handlers(const CheckedGroup& group) {
  std::vector<std::unique_ptr<Checker>> checkers;
  const ParameterValues& values = *group.values;
  using Start = NoOldEvents::Start;
  const bool is_latest = values.word("start_from") == "latest";
  const Start start = is_latest                                   ? Start::latest
                      : values.duration("begins_at") > Duration() ? Start::deployed_later
                                                                  : Start::with_the_run;
  checkers.push_back(std::make_unique<NoOldEvents>(tied(group, "subscribes_to"), group.nodes, start));
  checkers.push_back(std::make_unique<StalledChanges>(group));
  if (ConservedMoney::needs_history(values))
    checkers.push_back(std::make_unique<ConservedMoney>(group.nodes, ConservedMoney::parties_in(system_of(values))));
  return checkers;
}

std::string event_store_misfit(const GroupSpec& group) {
  if (group.values.boolean("delivery.sequenced_dead_letters") &&
      (!group.values.boolean("delivery.ordering") || group.values.word("delivery.late_answers") != "ignored"))
    return "delivery.sequenced_dead_letters requires delivery.ordering: true and delivery.late_answers: ignored";
  if (group.nodes.size() == 1) return {};
  return "an event-store is a single node, so 'count' must be 1; for replicated event storage, use kind: raft or kind: "
         "replica-shard with data: accounts or data: orders";
}

constexpr FollowedProduct kEventStoreFollows[] = {
    {.product = "KurrentDB 25",
     .checked = "documentation and source (the checkpoint and retry rules in PersistentSubscription.cs); not run",
     .not_modelled = "clusters; projections; the one-second tick on which it checks timeouts and checkpoints. Unlike "
                     "KurrentDB, the store also saves a checkpoint when it parks an event, starts a subscription at "
                     "the latest event, or is stopped (unless checkpoint_on_stop is false)"}};
constexpr FollowedProduct kEventHandlerFollows[] = {
    {.product = "KurrentDB 25 persistent subscription clients",
     .checked = "documentation and the server's source; not run",
     .not_modelled = "consumer strategies other than round robin and per-stream ordering; batched acknowledgements; "
                     "server-side filters"}};

const std::vector<NodeKind>& kinds() {
  static const std::vector<NodeKind> kinds{
      {.name = "event-store",
       .pattern = "event-sourcing",
       .help = "Append-only event database, modelled on KurrentDB. It keeps one stream of events per entity, such as "
               "an account, and delivers new events to subscribers",
       .parameters = &EventStore::parameters,
       .uses = {.disk = true},
       .fields = EventStore::fields,
       .events = EventStore::events,
       .messages = message_types<event_sourcing::StreamLoaded, event_sourcing::EventsAppended,
                                 event_sourcing::EventHandedOut, Fetched, Unsent>(),
       .make = EventStore::make,
       .make_checkers = checkers_of_store,
       .misfit = event_store_misfit,
       .store = StoreRole{.form = StoreRole::Form::event_log},
       .source = SourceRole{.make_reader = make_feed_reader, .has_outbox_table = true},
       .orders = EventStore::orders,
       .main_settings = {"read_time", "history", "delivery.deadline", "delivery.max_attempts", "delivery.ordering"},
       .follows = kEventStoreFollows,
       .risks = {{LossCause::gone, 200, "", "history", "since-snapshot", "deleted",
                  "deletes the events before a snapshot"},
                 {LossCause::gone, 200, "truncated", "", "", "deleted",
                  "deletes events that were not delivered[ (truncate-stream)]"},
                 {LossCause::gone, 200, "stream_deleted", "", "", "deleted",
                  "deletes events that were not delivered[ (delete-stream)]"}}},
      {.name = "command-handler",
       .pattern = "event-sourcing",
       .help = "Executes commands. It replays the events of an aggregate (an entity such as an account), checks the "
               "command against the resulting state and appends new events",
       .parameters = &CommandHandler::parameters,
       .uses = {.service_time = true},
       .fields = CommandHandler::fields,
       .events = CommandHandler::events,
       .messages = message_types<event_sourcing::LoadStream, event_sourcing::AppendEvents, event_sourcing::KeepSnapshot,
                                 event_sourcing::AwaitHandlers, event_sourcing::RaiseFence, event_sourcing::ImportRows, ServiceAnswer, HealthReport>(),
       .make = CommandHandler::make,
       .contradiction = CommandHandler::contradiction,
       .server = ServerRole{.operations =
                                [](const ParameterValues& values) {
                                  const auto operations = event_domain(values.word("data")).operations;
                                  return std::vector<Name>(operations.begin(), operations.end());
                                }},
       .caller =
           CallerRole{.target_kind = "event-store",
                      .policies = kTimeoutOnly,
                      .derived_call = "{ timeout: 1s, retry: { max_attempts: 5, backoff: 100ms..1s, jitter: none } }"},
       .orders = CommandHandler::orders,
       .main_settings = {"store", "data", "expects", "conflicts", "event_ids", "snapshot_every"},
       .count = against(harms::kStalls, "<count*2>"),
       .conditions = {{"lock.max_holders", "lock.per: key"}}},
      with_election(
          {.name = "event-handler",
           .pattern = "event-sourcing",
           .help =
               "Reads the events of a store or broker and performs a side effect for each, or calls the groups under "
               "`calls`. To a store of accounts or orders it sends the next command of a multi-step transaction (a "
               "saga), such as a money transfer",
           .parameters = &EventHandler::parameters,
           .uses = {.service_time = true, .disk = true},
           .fields = EventHandler::fields,
           .events = EventHandler::events,
           .messages = message_types<event_sourcing::Subscribe, event_sourcing::EventAnswered, ServiceCall>(),
           .make = EventHandler::make,
           .make_checkers = checkers_of_event_handlers,
           .contradiction = EventHandler::contradiction,
           .misfit = EventHandler::misfit,
           .caller = CallerRole{.sends = EventHandler::sends, .has_steps = true},
           .consumer = ConsumerRole{},
           .orders = EventHandler::orders,
           .main_settings = {"subscribes_to", "start_from", "service_time", "max_in_flight", "idempotent",
                             "compensates"},
           .follows = kEventHandlerFollows,
           .count = against(harms::kBacklog, "<count*2>"),
           .conditions = {{"poison_time on_poison", "poison_key or poison_rate"},
                          {"compensates entities", "calls"},
                          {"sequenced_dead_letters", "max_attempts or on_poison: dead-letter"},
                          {"sequenced_dead_letters", "on_failure: dead-letter or on_poison: dead-letter"}},
           .risks = {
               {LossCause::discarded, 20, "", "on_poison", "skip", "skipped", "skips an event that it cannot process"},
               {LossCause::passed, 20, "", "commit", "before", "skipped", "acknowledges before processing", true},
               {LossCause::passed, 90, "", "start_from", "latest", "skipped",
                "continues with the newest message when it has no valid position"}}})};
  return kinds;
}

constexpr CommandOffers kUpgradeOffers{{.label = "Upgrade {name} to the latest schema"}};
constexpr CommandOffers kReplayParkedOffers{{.label = "Replay the parked events of {name}"}};
constexpr CommandOffers kTruncateStreamOffers{{.label = "Truncate a stream of {name}",
                                               .subject = CommandSubject::group,
                                               .row = "stream",
                                               .row_option = "stream",
                                               .row_label = "Truncate this stream",
                                               .risk = CommandRisk::loses_data}};
constexpr CommandOffers kBuryStreamOffers{{.label = "Delete a stream of {name}",
                                           .subject = CommandSubject::group,
                                           .row = "stream",
                                           .row_option = "stream",
                                           .row_label = "Delete this stream",
                                           .risk = CommandRisk::loses_data}};

constexpr FaultVerb kOrders[] = {
    FaultVerb{
        .name = "upgrade",
        .target = FaultTarget::nodes,
        .lasting = false,
        .options = &kNoOptions,
        .help = "Admin command: upgrade command handlers, which then write events and snapshots in the latest schema",
        .strike = event_sourcing::strike_upgrade,
        .may_draw = runs,
        .order = event_sourcing::kUpgrade,
        .example = "shop",
        .offers = &kUpgradeOffers},
    FaultVerb{.name = "replay-parked",
              .target = FaultTarget::nodes,
              .lasting = false,
              .options = &kNoOptions,
              .help =
                  "Admin command: redeliver the parked events, which were set aside because event handlers failed to "
                  "process them. An event store holds them for its handlers; with another source, each handler "
                  "holds its own",
              .strike = event_sourcing::strike_replay_parked,
              .may_draw = runs,
              .order = event_sourcing::kReplayParked,
              .example = "ledger",
              .offers = &kReplayParkedOffers},
    FaultVerb{.name = event_sourcing::kTruncateStream,
              .target = FaultTarget::nodes,
              .lasting = false,
              .options = &event_sourcing::truncate_options,
              .help = "Admin command: delete the oldest events in one entity's event stream. Afterwards, the entity "
                      "can be loaded only from a snapshot that includes the effect of the deleted events",
              .strike = event_sourcing::strike_truncate_stream,
              .may_draw = runs,
              .order = event_sourcing::kTruncateStream,
              .example = "ledger",
              .offers = &kTruncateStreamOffers},
    FaultVerb{.name = event_sourcing::kDeleteStream,
              .target = FaultTarget::nodes,
              .lasting = false,
              .options = &event_sourcing::bury_options,
              .help = "Admin command: permanently delete one entity's event stream, like a hard delete in KurrentDB. "
                      "Later appends to that stream are rejected",
              .strike = event_sourcing::strike_delete_stream,
              .may_draw = runs,
              .order = event_sourcing::kDeleteStream,
              .example = "ledger",
              .offers = &kBuryStreamOffers}};

std::vector<Clue> event_sourcing_clues() {
  using namespace harms;
  return {{event_sourcing::kSubscriptionBegan, Clue::origin, kRepeats,
           "{group} resumed delivery to {target} from its last checkpoint", has_amount},
          {event_sourcing::kAppendConflicted, Clue::failure, kFailures, "appends to {group} met version conflicts"},
          {event_sourcing::kEventRetried, Clue::reaction, kRepeats | kBacklog,
           "unacknowledged events were redelivered to {target}"}};
}

}  // namespace

const Pattern& event_sourcing_pattern() {
  static const Pattern pattern{
      .name = "event-sourcing",
      .explanation =
          {.title = "Event sourcing",
           .everyday = "In a journal you add an entry for everything that happens and never erase one. Reading from "
                       "the first page shows how things stood on any day.",
           .does = "Every change to an aggregate is appended to its stream as an immutable event. A command handler "
                   "replays the stream to get the current state, and appends only if the version has not changed. "
                   "Subscribers react to new events.",
           .good_for = "data that needs an audit log, such as payments and orders. Any past state can be "
                       "reconstructed, and new read models can be built from old events.",
           .costs = "Long streams need snapshots, and old event schemas must stay readable. Subscribers lag behind the "
                    "log. An incorrect event can be compensated but not edited.",
           .systems = "KurrentDB (EventStoreDB), Axon, Marten, Akka Persistence. Git also stores an immutable history.",
           .first = "event-sourcing/first-replay"},
      .kinds = kinds(),
      .metrics = {&store_metrics, &command_handler_metrics, &event_handler_metrics},
      .orders = kOrders,
      .make_narrator = [](const RunInfo& info) -> std::unique_ptr<PatternNarrator> {
        return std::make_unique<InvalidStates>(info);
      },
      .clues = event_sourcing_clues()};
  return pattern;
}

}  // namespace orrery
