// Event sourcing: what happened is kept, and what is follows from it.
#include "kit/pattern.h"
#include "patterns/event_sourcing/command_handler.h"
#include "patterns/event_sourcing/event_handler.h"
#include "patterns/event_sourcing/event_store.h"
#include "patterns/event_sourcing/store_checkers.h"
#include "patterns/event_sourcing/store_metrics.h"
#include "patterns/event_sourcing/store_orders.h"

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
  checkers.push_back(std::make_unique<UnchangedPast>(group.nodes));
  checkers.push_back(std::make_unique<FaithfulSnapshots>(group.nodes));
  checkers.push_back(std::make_unique<SoundEntities>(group.nodes));
  checkers.push_back(std::make_unique<ConservedMoney>(group.nodes));
  return checkers;
}

std::vector<std::unique_ptr<Checker>> checkers_of_command_handlers(const CheckedGroup& group) {
  std::vector<std::unique_ptr<Checker>> checkers;
  checkers.push_back(std::make_unique<CommandsOnce>(tied(group, "store"),
                                                    group.has_plain_ways ? group.origins : std::vector<NodeId>()));
  return checkers;
}

std::vector<std::unique_ptr<Checker>> checkers_of_event_handlers(const CheckedGroup& group) {
  std::vector<std::unique_ptr<Checker>> checkers;
  checkers.push_back(std::make_unique<EffectsOnce>(tied(group, "follows"), group.nodes));
  return checkers;
}

const std::vector<NodeKind>& kinds() {
  static const std::vector<NodeKind> kinds{
      {.name = "event-store",
       .pattern = "event-sourcing",
       .help = "a log of events that is never changed, with a stream for each entity; it hands events out to those who "
               "follow it",
       .parameters = &EventStore::parameters,
       .fields = EventStore::fields,
       .events = EventStore::events,
       .messages = message_types<event_sourcing::StreamLoaded, event_sourcing::EventsAppended,
                                 event_sourcing::EventHandedOut, Fetched, Unsent>(),
       .make = EventStore::make,
       .make_checkers = checkers_of_store,
       .orders = EventStore::orders,
       .is_single = true,
       .has_event_log = true},
      {.name = "command-handler",
       .pattern = "event-sourcing",
       .help = "decides on commands by the events of an entity, and stores what follows from the decision",
       .parameters = &CommandHandler::parameters,
       .events = CommandHandler::events,
       .messages = message_types<event_sourcing::LoadStream, event_sourcing::AppendEvents, event_sourcing::KeepSnapshot,
                                 ServiceAnswer>(),
       .make = CommandHandler::make,
       .make_checkers = checkers_of_command_handlers,
       .serves = true,
       .answers =
           [](const ParameterValues& values) {
             const auto operations = event_domain(values.word("data")).operations;
             return std::vector<Name>(operations.begin(), operations.end());
           },
       .orders = CommandHandler::orders},
      {.name = "event-handler",
       .pattern = "event-sourcing",
       .help =
           "handles the events of a store: has an effect in the world for each or, where it calls command handlers, "
           "leads processes such as transfers",
       .parameters = &EventHandler::parameters,
       .fields = EventHandler::fields,
       .events = EventHandler::events,
       .messages = message_types<event_sourcing::Subscribe, event_sourcing::EventAnswered, ServiceCall>(),
       .make = EventHandler::make,
       .make_checkers = checkers_of_event_handlers,
       .contradiction = EventHandler::contradiction,
       .calls = true,
       .orders = EventHandler::orders}};
  return kinds;
}

constexpr FaultVerb kOrders[] = {
    FaultVerb{.name = "upgrade",
              .target = FaultTarget::nodes,
              .lasting = false,
              .options = &kNoOptions,
              .help =
                  "installs the next version of the program on command handlers: they write events and snapshots of "
                  "the latest schema from then on",
              .strike = event_sourcing::strike_upgrade,
              .may_draw = runs,
              .order = event_sourcing::kUpgrade,
              .example = "shop"},
    FaultVerb{.name = "replay-parked",
              .target = FaultTarget::nodes,
              .lasting = false,
              .options = &kNoOptions,
              .help = "tells event stores to hand out again what they have parked",
              .strike = event_sourcing::strike_replay_parked,
              .may_draw = runs,
              .order = event_sourcing::kReplayParked,
              .example = "ledger"},
    FaultVerb{.name = event_sourcing::kTruncateStream,
              .target = FaultTarget::nodes,
              .lasting = false,
              .options = &event_sourcing::truncate_options,
              .help = "removes the oldest events of a stream from event stores; without a snapshot of them nobody can "
                      "rebuild the entity",
              .strike = event_sourcing::strike_truncate_stream,
              .may_draw = runs,
              .order = event_sourcing::kTruncateStream,
              .example = "ledger"},
    FaultVerb{.name = event_sourcing::kBuryStream,
              .target = FaultTarget::nodes,
              .lasting = false,
              .options = &event_sourcing::bury_options,
              .help = "removes a stream from event stores for good: it takes no event any more",
              .strike = event_sourcing::strike_bury_stream,
              .may_draw = runs,
              .order = event_sourcing::kBuryStream,
              .example = "ledger"}};

}  // namespace

const Pattern& event_sourcing_pattern() {
  static const Pattern pattern{
      .name = "event-sourcing",
      .explanation =
          {.title = "Event sourcing",
           .everyday =
               "A bank does not rub out your balance and write a new one. It keeps every payment, and the balance is "
               "their sum; whoever doubts it adds them up again.",
           .does =
               "Everything that happens to an entity is appended to its stream and never changed. To decide about it "
               "one replays the stream; to write one says which version one has seen, and is refused if somebody else "
               "was first. Others follow the log and act on it.",
           .good_for =
               "data whose history matters: money, orders, whatever is audited. Any earlier state can be looked at "
               "again, and a new view of the past can be built later.",
           .costs = "Streams grow, so that loading needs snapshots. Events that were written years ago must still be "
                    "understood. Whoever reads the log is behind it, and a mistake can be made up for but not removed.",
           .systems =
               "KurrentDB (EventStoreDB), Axon, Marten, Akka Persistence; in another trade git, whose commits are "
               "events.",
           .first = "event-sourcing/two-writers"},
      .terms = {{"fold", "computing the state of an entity by applying its events in order"},
                {"upcaster", "a function that turns an event of an old form into the present form when it is read"}},
      .kinds = kinds(),
      .metrics = {&store_metrics, &command_handler_metrics, &event_handler_metrics},
      .orders = kOrders};
  return pattern;
}

}  // namespace orrery
