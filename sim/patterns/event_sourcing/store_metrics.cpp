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
     .help =
         "events that a store has appended to its log, those included that a crash took from it before they were on "
         "the disk",
     .summary = "figure",
     .by_phase = "figure"},
    {.name = "append_conflicts",
     .unit = MetricUnit::count,
     .help = "appends that a store refused because the stream had another version than was expected",
     .counts = kAppendConflicted,
     .summary = "figure",
     .by_phase = "figure"},
    {.name = "appends_repeated",
     .unit = MetricUnit::count,
     .help = "appends of events that were in the log already, and were not appended a second time",
     .counts = kAppendRepeated},
    {.name = "snapshots",
     .unit = MetricUnit::count,
     .help = "snapshots that a store was given and keeps, or has kept",
     .counts = kSnapshotKept},
    {.name = "events_retried",
     .unit = MetricUnit::count,
     .help = "how often an event was to be handed out again because nobody had handled it",
     .counts = kEventRetried},
    {.name = "events_parked",
     .unit = MetricUnit::count,
     .help = "how often an event was parked; one that is parked twice counts twice",
     .counts = kEventParked,
     .summary = "figure"},
    {.name = "events_missed",
     .unit = MetricUnit::count,
     .help = "events that were removed before event handlers had them; those of each group of handlers count"},
    {.name = "late_answers",
     .unit = MetricUnit::count,
     .help = "answers about events that came after their time and were ignored",
     .counts = kAnswerLate},
    {.name = "money_under_way",
     .unit = MetricUnit::count,
     .help = "coins that have left an account and reached none by the end of the run, whatever the window",
     .is_final = true},
    {.name = "orders_unshipped",
     .unit = MetricUnit::count,
     .help = "orders that were paid and not shipped by the end of the run, whatever the window",
     .is_final = true},
};

constexpr Metric kOfCommandHandlers[] = {
    {.name = "events_loaded",
     .unit = MetricUnit::count,
     .form = MetricForm::histogram,
     .help = "events that a command handler read before it could decide, those in a snapshot not counted; one sample "
             "for each time that it read a stream",
     .samples = {kAggregateLoaded, &Record::a},
     .summary = "p50 max"},
    {.name = "load_time",
     .unit = MetricUnit::duration,
     .form = MetricForm::histogram,
     .help = "from a command handler's question for a stream to the answer",
     .samples = {kAggregateLoaded, &Record::b},
     .summary = "p50 p99"},
    {.name = "decisions_repeated",
     .unit = MetricUnit::count,
     .help = "how often a command handler decided anew because another had written to the stream first",
     .counts = kDecidedAgain},
    {.name = "commands_recognised",
     .unit = MetricUnit::count,
     .help = "commands that came again and were answered as the first time, because the entity's events told of them",
     .counts = kCommandRecognised},
};

constexpr Metric kOfEventHandlers[] = {
    {.name = "events_handled",
     .unit = MetricUnit::count,
     .help = "events that event handlers were through with; one that they handled twice counts twice",
     .counts = kEventHandled,
     .summary = "figure"},
    {.name = "events_handled_again",
     .unit = MetricUnit::count,
     .help = "of these, those that the group had handled before: the second and every further time"},
    {.name = "events_out_of_order",
     .unit = MetricUnit::count,
     .help = "events that the group handled for the first time after a later one of the same stream"},
    {.name = "events_behind",
     .unit = MetricUnit::count,
     .form = MetricForm::histogram,
     .help =
         "how many events lay between the one at hand and the end of the log when it was handed out; one sample for "
         "each event that was handled",
     .samples = {kEventHandled, &Record::b},
     .summary = "p50 max"},
    {.name = "compensations",
     .unit = MetricUnit::count,
     .help = "how often a process made up for what it had done because its next step was refused",
     .counts = kCompensated},
};

}  // namespace

constinit const MetricFamily store_metrics{"an event log",
                                           [](const NodeKind& kind) { return kind.name == "event-store"; }, kOfStores,
                                           make_measure<StoreMeasure>};
constinit const MetricFamily command_handler_metrics{
    "commands on events", [](const NodeKind& kind) { return kind.name == "command-handler"; }, kOfCommandHandlers};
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
