#include "patterns/event_sourcing/store_metrics.h"

#include "parts/events/consumer_events.h"
#include "parts/events/event_sourcing_events.h"
#include "parts/kit/node_kind.h"
#include "parts/kit/window_state.h"
#include "parts/metrics/request_events.h"
#include "parts/pubsub/subscription_metrics.h"

namespace orrery {

using namespace event_sourcing;

namespace {

constexpr Metric kOfStores[] = {
    {.name = "events_stored",
     .unit = MetricUnit::count,
     .help = "Events appended to the event store, including any lost in a crash before the disk sync",
     .summary = "figure",
     .by_phase = "figure",
     .caption = {"event~ stored[ in ]"}},
    {.name = "append_conflicts",
     .unit = MetricUnit::count,
     .help = "Appends that the event store rejected because the event stream had changed since the command handler "
             "loaded it",
     .counts = kAppendConflicted,
     .summary = "figure",
     .by_phase = "figure",
     .caption = {"append~ rejected for a version conflict"}},
    {.name = "appends_repeated",
     .unit = MetricUnit::count,
     .help = "Duplicate appends that the event store acknowledged without storing the events again",
     .counts = kAppendRepeated,
     .caption = {"duplicate append~ ignored[ by ]"}},
    {.name = "snapshots",
     .unit = MetricUnit::count,
     .help = "Snapshots (copies of an entity's state) saved in the event store, including those replaced later",
     .counts = kSnapshotKept,
     .caption = {"snapshot~ saved[ in ]"}},
    {.name = "events_retried",
     .unit = MetricUnit::count,
     .help = "Redeliveries that the event store scheduled because an event handler failed to process an event or did "
             "not acknowledge it",
     .counts = kEventRetried,
     .caption = {"event~ redelivered[ by ]", Aggregation::total, Better::lower}},
    {.name = "events_parked",
     .unit = MetricUnit::count,
     .help = "Events that the event store set aside in a dead-letter list (parked) because handlers failed to process "
             "them. An event parked twice counts twice",
     .counts = consuming::kDeadLettered,
     .summary = "figure",
     .caption = {"event~ parked[ by ]", Aggregation::total, Better::lower}},
    {.name = "events_missed",
     .unit = MetricUnit::count,
     .help = "Events that the event store deleted before delivering them, counted once for each event handler group "
             "that missed them",
     .summary = "figure",
     .caption = {"event~ deleted before delivery[ by ]", Aggregation::total, Better::zero},
     .harm = Harm::lost_data,
     .finding = "{group} deleted {amount} event{s} before delivery"},
    {.name = "late_answers",
     .unit = MetricUnit::count,
     .help = "Responses from event handlers that the event store ignored because the time to acknowledge the event "
             "(delivery.deadline) had expired",
     .counts = kAnswerLate,
     .caption = {"late response~ ignored[ by ]", Aggregation::total, Better::lower}},
    {.name = "money_in_transit",
     .unit = MetricUnit::count,
     .help = "Money still in transit at the end of the measured period: taken from the sending account, but neither "
             "paid to the receiving account nor refunded",
     .caption = {"unit~ of money in transit", Aggregation::level, Better::lower}},
    {.name = "orders_unshipped",
     .unit = MetricUnit::count,
     .help = "Shop orders that are paid but not yet shipped at the end of the measured period",
     .caption = {"order~ paid but not shipped", Aggregation::level, Better::lower}},
};

constexpr Metric kOfCommandHandlers[] = {
    {.name = "aggregate_cache_hits",
     .unit = MetricUnit::count,
     .help = "Commands for which a command handler found the aggregate in its cache, whether or not it was current",
     .counts = kAggregateReused,
     .caption = {"aggregate~ found in the cache[ of ]", Aggregation::total, Better::higher}},
    {.name = "events_loaded",
     .unit = MetricUnit::count,
     .form = MetricForm::histogram,
     .help = "Number of events that a command handler replays each time it loads an entity, such as an account. If it "
             "loads a snapshot, only later events count",
     .samples = sampled<&AggregateLoaded::events>(kAggregateLoaded),
     .summary = "p50 max",
     .caption = {"number of events replayed per load[ by ]", Aggregation::trailing, Better::lower}},
    {.name = "load_time",
     .unit = MetricUnit::duration,
     .form = MetricForm::histogram,
     .help = "Time that a command handler waits for the event store to return the events of one entity, such as an "
             "account. A load without a response has no sample, so bound the clients' `latency` as well",
     .samples = sampled<&AggregateLoaded::duration>(kAggregateLoaded),
     .summary = "p50 p99",
     .caption = {"time to load an aggregate", Aggregation::trailing, Better::lower}},
    {.name = "decisions_repeated",
     .unit = MetricUnit::count,
     .help = "Times a command handler retried a command because another command had changed the same entity first (a "
             "version conflict)",
     .counts = kDecidedAgain,
     .caption = {"command~ retried after a conflict", Aggregation::total, Better::lower}},
    {.name = "commands_recognised",
     .unit = MetricUnit::count,
     .help = "Duplicate commands that a command handler did not execute again because their events were already stored",
     .counts = kCommandRecognised,
     .caption = {"duplicate command~ ignored[ by ]"}},
};

constexpr Metric kOfEventHandlers[] = {
    {.name = "events_handled",
     .unit = MetricUnit::count,
     .help = "Events that event handlers processed successfully, including duplicates",
     .counts = consuming::kMessageDone,
     .summary = "figure",
     .caption = {"event~ processed[ by ]"}},
    {.name = "events_handled_again",
     .unit = MetricUnit::count,
     .help = "Times an event handler group processed an event that it had already processed",
     .caption = {"event~ processed again[ by ]", Aggregation::total, Better::zero},
     .harm = Harm::repeated_data,
     .finding = "{group} processed {amount} event{s} again"},
    {.name = "events_out_of_order",
     .unit = MetricUnit::count,
     .help = "Events that a handler group processed out of order, after a newer event of the same stream. Duplicates "
             "are not counted",
     .caption = {"event~ processed out of order[ by ]", Aggregation::total, Better::zero},
     .is_safety = true},
    {.name = "events_behind",
     .unit = MetricUnit::count,
     .form = MetricForm::histogram,
     .help = "How far event handlers lag behind the event store: the number of newer events already stored when an "
             "event is delivered. One sample per attempt",
     .samples = sampled<&consuming::MessageBegun::behind>(consuming::kMessageBegun),
     .summary = "p50 max",
     .caption = {"backlog of events[ for ]", Aggregation::trailing, Better::lower}},
    {.name = "compensations",
     .unit = MetricUnit::count,
     .help = "Commands, such as refunds, sent to undo a step of a saga (a multi-step transaction) because a later step "
             "was rejected",
     .counts = kCompensated,
     .caption = {"compensation~ sent[ by ]"}},
};

class CommandsMeasure final : public RequestEventMeasure {
 public:
  using RequestEventMeasure::RequestEventMeasure;

 private:
  std::optional<Duration> length_of(const Record& event) const override {
    return event.name == kAggregateLoaded.id() ? std::optional(kAggregateLoaded.of(event).duration) : std::nullopt;
  }
};

}  // namespace

constinit const MetricFamily store_metrics{"an event log",
                                           [](const NodeKind& kind) { return kind.name == "event-store"; }, kOfStores,
                                           make_measure<StoreMeasure>};
constinit const MetricFamily command_handler_metrics{
    "event-sourced commands", [](const NodeKind& kind) { return kind.name == "command-handler"; }, kOfCommandHandlers,
    make_measure<CommandsMeasure>};
constinit const MetricFamily event_handler_metrics{
    "events to handle",
    [](const NodeKind& kind) { return effect_of(kind) == ConsumerRole::Effect::calls && !processes_messages(kind); },
    kOfEventHandlers, make_measure<HandlerMeasure>};

void StoreMeasure::on_event(const Record& event) {
  if (event.time >= window().end) return;
  const CommitHistory::Update update = history_.follow(event);
  if (update.kind == CommitHistory::Update::appended) {
    stored_.add(event.time);
    sagas_.add(history_.commits().back());
  } else if (update.kind == CommitHistory::Update::recovered) {
    sagas_ = {};
    for (const Commit& commit : history_.commits()) sagas_.add(commit);
  }
  if (const auto missed = kEventsMissed.in(event)) missed_.add(event.time, missed->events);
}

std::optional<double> StoreMeasure::figure(std::string_view metric, std::string_view statistic) const {
  if (metric == "events_stored") return stored_.total();
  if (metric == "events_missed") return missed_.total();
  if (metric != "money_in_transit" && metric != "orders_unshipped") return EventMeasure::figure(metric, statistic);
  if (!has_begun(window(), end())) return std::nullopt;
  return static_cast<double>(metric == "money_in_transit" ? sagas_.totals().coins : sagas_.totals().orders);
}

void HandlerMeasure::on_event(const Record& event) {
  if (event.name != consuming::kMessageDone.id()) return;
  const HandledEvents::Order order = handled_.add(event);
  if (order == HandledEvents::Order::repeated) again_.add(event.time);
  if (order == HandledEvents::Order::late) out_of_order_.add(event.time);
}

std::optional<double> HandlerMeasure::figure(std::string_view metric, std::string_view statistic) const {
  if (metric == "events_handled_again") return again_.total();
  if (metric == "events_out_of_order") return out_of_order_.total();
  return EventMeasure::figure(metric, statistic);
}

}  // namespace orrery
