#include "patterns/event_sourcing/store_metrics.h"

#include <algorithm>
#include <map>

#include "kit/node_kind.h"
#include "patterns/event_sourcing/event_sourcing_events.h"
#include "services/data/accounts.h"
#include "services/data/orders.h"

namespace orrery {

using namespace event_sourcing;

namespace {

constexpr Metric kOfStores[] = {
    {.name = "events_stored",
     .unit = MetricUnit::count,
     .help = "Events appended to the event store, including any lost in a crash before the disk sync",
     .summary = "figure",
     .by_phase = "figure"},
    {.name = "append_conflicts",
     .unit = MetricUnit::count,
     .help = "Appends rejected because the stream was not at the expected version",
     .counts = kAppendConflicted,
     .summary = "figure",
     .by_phase = "figure"},
    {.name = "appends_repeated",
     .unit = MetricUnit::count,
     .help = "Duplicate appends that the event store acknowledged without storing the events again",
     .counts = kAppendRepeated},
    {.name = "snapshots",
     .unit = MetricUnit::count,
     .help = "Aggregate snapshots saved in the event store, including those replaced later",
     .counts = kSnapshotKept},
    {.name = "events_retried",
     .unit = MetricUnit::count,
     .help = "Redeliveries scheduled because an event handler failed an event or did not acknowledge it",
     .counts = kEventRetried},
    {.name = "events_parked",
     .unit = MetricUnit::count,
     .help = "Events moved to the parked (dead-letter) list; an event parked twice counts twice",
     .counts = kEventParked,
     .summary = "figure"},
    {.name = "events_missed",
     .unit = MetricUnit::count,
     .help = "Events deleted before they were delivered, counted once per event handler group"},
    {.name = "late_answers",
     .unit = MetricUnit::count,
     .help = "Event handler responses ignored because they arrived after the delivery deadline",
     .counts = kAnswerLate},
    {.name = "money_under_way",
     .unit = MetricUnit::count,
     .help = "Money debited by transfers but neither credited nor refunded; always measured at the end of the run",
     .is_final = true},
    {.name = "orders_unshipped",
     .unit = MetricUnit::count,
     .help = "Orders paid but not shipped; always measured at the end of the run",
     .is_final = true},
};

constexpr Metric kOfCommandHandlers[] = {
    {.name = "events_loaded",
     .unit = MetricUnit::count,
     .form = MetricForm::histogram,
     .help = "Events replayed each time a command handler loads an aggregate, excluding those covered by a snapshot",
     .samples = {kAggregateLoaded, &Record::a},
     .summary = "p50 max"},
    {.name = "load_time",
     .unit = MetricUnit::duration,
     .form = MetricForm::histogram,
     .help = "Time that a command handler waits for the event store to return a stream",
     .samples = {kAggregateLoaded, &Record::b},
     .summary = "p50 p99"},
    {.name = "decisions_repeated",
     .unit = MetricUnit::count,
     .help = "Times a command handler reloaded an aggregate and retried a command after a version conflict",
     .counts = kDecidedAgain},
    {.name = "commands_recognised",
     .unit = MetricUnit::count,
     .help = "Duplicate commands that a command handler detected in the stream and did not execute again",
     .counts = kCommandRecognised},
};

constexpr Metric kOfEventHandlers[] = {
    {.name = "events_handled",
     .unit = MetricUnit::count,
     .help = "Events that event handlers processed successfully, including duplicates",
     .counts = kEventHandled,
     .summary = "figure"},
    {.name = "events_handled_again",
     .unit = MetricUnit::count,
     .help = "Times an event handler group processed an event that it had already processed"},
    {.name = "events_out_of_order",
     .unit = MetricUnit::count,
     .help = "Events that a handler group processed out of order, after a newer event of the same stream. Duplicates "
             "are not counted"},
    {.name = "events_behind",
     .unit = MetricUnit::count,
     .form = MetricForm::histogram,
     .help = "Subscription lag: number of newer events in the log when an event was delivered; one sample per "
             "processed event",
     .samples = {kEventHandled, &Record::b},
     .summary = "p50 max"},
    {.name = "compensations",
     .unit = MetricUnit::count,
     .help = "Compensating commands sent because a step of a saga was rejected",
     .counts = kCompensated},
};

}  // namespace

constinit const MetricFamily store_metrics{"an event log",
                                           [](const NodeKind& kind) { return kind.name == "event-store"; }, kOfStores,
                                           make_measure<StoreMeasure>};
constinit const MetricFamily command_handler_metrics{
    "event-sourced commands", [](const NodeKind& kind) { return kind.name == "command-handler"; }, kOfCommandHandlers};
constinit const MetricFamily event_handler_metrics{"events to handle",
                                                   [](const NodeKind& kind) { return kind.name == "event-handler"; },
                                                   kOfEventHandlers, make_measure<HandlerMeasure>};

void StoreMeasure::on_event(const Record& event, bool is_counted) {
  if (log_.take(event) == RecordedLog::Change::appended && is_counted) ++stored_;
  if (event.name == kEventsMissed.id() && is_counted) missed_ += event.a;
}

std::optional<double> StoreMeasure::figure(std::string_view metric, std::string_view statistic) const {
  if (metric == "events_stored") return static_cast<double>(stored_);
  if (metric == "events_missed") return static_cast<double>(missed_);
  std::int64_t coins = 0;
  std::map<std::int64_t, bool> is_shipped;
  for (const RecordedEvent& kept : log_.events()) {
    const auto& [what, key, version, value, origin, effect, body] = kept.event;
    if (what == accounts::kSent) coins += value;
    if (what == accounts::kReceived || what == accounts::kReturned) coins -= value;
    if (what == orders::kBought || what == orders::kPaid) is_shipped.try_emplace(key, false);
    if (what == orders::kShipped) is_shipped[key] = true;
  }
  if (metric == "money_under_way") return static_cast<double>(coins);
  if (metric != "orders_unshipped") return EventMeasure::figure(metric, statistic);
  return static_cast<double>(
      std::count_if(is_shipped.begin(), is_shipped.end(), [](const auto& order) { return !order.second; }));
}

void HandlerMeasure::on_event(const Record& event, bool is_counted) {
  if (event.name != kEventHandled.id()) return;
  const std::int64_t position = event.a;
  const bool is_first = handled_.insert(position).second;
  std::int64_t& latest = latest_[event.c];
  if (is_counted && !is_first) ++again_;
  if (is_counted && is_first && position < latest) ++out_of_order_;
  latest = std::max(latest, position);
}

std::optional<double> HandlerMeasure::figure(std::string_view metric, std::string_view statistic) const {
  if (metric == "events_handled_again") return static_cast<double>(again_);
  if (metric == "events_out_of_order") return static_cast<double>(out_of_order_);
  return EventMeasure::figure(metric, statistic);
}

}  // namespace orrery
