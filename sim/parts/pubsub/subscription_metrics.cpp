#include "parts/pubsub/subscription_metrics.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "base/core/check.h"
#include "parts/events/consumer_events.h"
#include "parts/events/event_sourcing_events.h"
#include "parts/kit/histogram.h"
#include "parts/kit/measure.h"
#include "parts/kit/node_kind.h"
#include "parts/kit/window_state.h"
#include "parts/metrics/data_report.h"
#include "parts/metrics/request_events.h"
#include "parts/pubsub/broker_events.h"
#include "parts/pubsub/delivery_account.h"
#include "parts/pubsub/handout_events.h"

namespace orrery {

using namespace pubsub;

namespace {

constexpr Metric kOfSubscriptions[] = {
    {.name = "handled",
     .unit = MetricUnit::count,
     .help = "Number of messages that a group of consumers or subscribers processed, including duplicates",
     .summary = "figure",
     .by_phase = "figure",
     .caption = {"message~ processed[ by ]"}},
    {.name = "reprocessed",
     .unit = MetricUnit::count,
     .help = "Duplicates: times that a group of consumers or subscribers processed a message that it had already "
             "processed earlier in the run. This includes a second copy that a producer's retry put in the topic",
     .summary = "figure",
     .by_phase = "figure",
     .caption = {"message~ processed again[ by ]", Aggregation::total, Better::zero},
     .harm = Harm::repeated_data,
     .finding = "{group} processed {amount} message{s} again"},
    {.name = "out_of_order",
     .unit = MetricUnit::count,
     .help = "Messages processed out of order: a newer message with the same key had already been processed. The order "
             "is that of the publisher, or of the store's commits, whichever relay publishes them. Duplicates are not "
             "counted",
     .summary = "figure",
     .caption = {"message~ processed out of order[ by ]", Aggregation::total, Better::zero},
     .is_safety = true},
    {.name = kLostMessagesMetric,
     .unit = MetricUnit::count,
     .help =
         "Successfully published messages that a group of consumers or subscribers will never process, over the whole "
         "run. A message is lost if the group skips it (a seek, an offset reset), commits its offset and then fails, "
         "or gives up on it without a dead-letter topic, if retention deletes it before the group has fetched it, "
         "or if the broker loses it. Messages that are waiting, in progress or in a dead-letter topic are not lost, "
         "nor are those that its filter excludes or that precede its first subscription",
     .summary = "figure",
     .is_final = true,
     .caption = {"message~[ for ] lost", Aggregation::level, Better::zero},
     .harm = Harm::lost_data,
     .finding = "{group} lost {amount} message{s}"},
    {.name = "filtered_messages",
     .unit = MetricUnit::count,
     .help = "Messages in the topic that do not match the `filter` of a group of subscribers. Each counts when "
             "the topic first skips it",
     .caption = {"message~ filtered out[ for ]"}},
    {.name = "delivery_time",
     .unit = MetricUnit::duration,
     .form = MetricForm::histogram,
     .help = "End-to-end latency from publishing a message until a group of consumers or subscribers first finishes "
             "processing it. For a message from a relay, service or consumer, it starts with the client's request. A "
             "bound counts an unprocessed message with its age. It counts a lost or dead-lettered one as too slow, "
             "unless it is `for successes`",
     .summary = "p50 p99",
     .by_phase = "p99",
     .caption = {"delivery time[ to ]", Aggregation::trailing, Better::lower},
     .omits_failures = true},
    {.name = "lag",
     .unit = MetricUnit::count,
     .form = MetricForm::histogram,
     .help = "Consumer lag: number of messages waiting in a partition, sampled each time a consumer starts processing "
             "a message from that partition",
     .summary = "max",
     .by_phase = "max",
     .caption = {"backlog of messages[ for ]", Aggregation::trailing, Better::lower}},
    {.name = "lag_time",
     .unit = MetricUnit::duration,
     .form = MetricForm::histogram,
     .help = "Consumer lag as time: how long a message waits at the broker before a consumer starts processing it; "
             "includes the oldest message still waiting when the run ends",
     .summary = "max",
     .by_phase = "max",
     .caption = {"consumer lag[ of ]", Aggregation::trailing, Better::lower},
     .finding = "{group} fell up to {amount} behind"},  // for the results of earlier releases
    {.name = "rebalance_time",
     .unit = MetricUnit::duration,
     .form = MetricForm::histogram,
     .help = "Time that a consumer group takes to reassign its partitions (one rebalance), measured at the broker that "
             "coordinates the group",
     .caption = {"duration of a rebalance[ of ]", Aggregation::so_far, Better::lower}},
    {.name = "abandoned_time",
     .unit = MetricUnit::duration,
     .form = MetricForm::histogram,
     .help = "Time from a subscriber's crash until the topic queues a message for redelivery; covers messages that the "
             "subscriber had received but not acknowledged",
     .summary = "max",
     .caption = {"time from a crash[ of ] to redelivery", Aggregation::so_far, Better::lower}},
    {.name = "unowned_time",
     .unit = MetricUnit::duration,
     .help = "Time that partitions spent without a running consumer, for example after a consumer crashed, summed over "
             "all partitions. Time before a partition is first assigned is not counted",
     .summary = "figure",
     .by_phase = "figure",
     .caption = {"total time without a consumer[ in ], summed over partitions", Aggregation::total, Better::lower}},
};

// The ledger also charges a group with writes that never reached its topic, and with dead letters that were erased.
std::int64_t messages_lost_by(const DataAccount& account) {
  std::int64_t lost = 0;
  for (const DataIncident& loss : account.losses)
    if (loss.place == account.group && loss.cause != LossCause::unpublished && loss.cause != LossCause::fallback &&
        loss.cause != LossCause::letter_erased)
      lost += loss.count;
  return lost;
}

class SubscriptionMeasure final : public Measure, public RequestSampler {
 public:
  SubscriptionMeasure(NodeSet nodes, Window window)
      : Measure(std::move(nodes), window), account_([this](NodeId node) { return is_member(node); }) {}

  bool reads(RecordKind kind, NameId) const override { return is_measured_ && !is_traffic(kind); }
  bool reads_all_nodes() const override { return true; }
  void on_system(const SystemGraph& system) override {
    for (const GroupSpec& group : system.groups())
      if (group.kind->consumer && !processes_messages(*group.kind)) others_.insert(group.nodes.begin(), group.nodes.end());
    for (const GroupSpec& group : system.groups())
      if (processes_messages(*group.kind) &&
          std::ranges::any_of(group.nodes, [this](NodeId node) { return nodes().contains(node); }))
        groups_.insert(group.name);
    is_measured_ = !groups_.empty();
  }
  void on_start(const RunInfo& info) override { account_.on_start(info); }
  void on_record(const Record& record) override {
    const std::int64_t filtered_before = account_.filtered();
    account_.on_record(record);
    if (account_.filtered() > filtered_before) filtered_.add(record.time, account_.filtered() - filtered_before);
    if (record.kind == RecordKind::event) on_event(record);
    for (const DeliveryAccount::Done& done : account_.done()) on_done(done, record.time);
    for (const DeliveryAccount::Reassignment& change : account_.reassignments()) on_reassignment(change, record.time);
    if (record.kind == RecordKind::crashed && nodes().contains(record.node)) crashed_[record.node] = record.time;
  }
  void on_finish() override {
    for (auto& [partition, since] : unowned_since_) unowned_.add(std::exchange(since, end()), end());
    waiting_.clear();
    if (const auto oldest = account_.oldest_waiting(); oldest && lasts_until(window(), end()))
      waiting_.push_back((end() - *oldest).nanoseconds());
  }
  void read(const DataReport& report) {
    std::int64_t lost = 0;
    for (const DataAccount& account : report.accounts)
      if (groups_.contains(account.group)) lost += messages_lost_by(account);
    lost_ = lost;
  }

  std::optional<double> figure(std::string_view metric, std::string_view statistic) const override {
    if (!is_measured_) return std::nullopt;
    if (metric == "handled") return handled_.total();
    if (metric == "reprocessed") return handled_again_.total();
    if (metric == "out_of_order") return out_of_order_.total();
    if (metric == kLostMessagesMetric) return static_cast<double>(lost_ ? *lost_ : forecast().lost_count());
    if (metric == "filtered_messages") return filtered_.total();
    if (metric == "unowned_time") return static_cast<double>(unowned_.total().nanoseconds());
    return statistic_of(histogram(metric), statistic);
  }

  Histogram histogram(std::string_view metric) const override {
    if (metric == "delivery_time") return delivery_time_.summary();
    if (metric == "abandoned_time") return abandoned_time_.summary();
    if (metric == "lag") return lag_.summary();
    if (metric == "lag_time") return lag_time_.with(waiting_);
    ORRERY_CHECK(metric == "rebalance_time", "a metric of subscriptions");
    return rebalance_time_.summary();
  }

  std::optional<FigureRange> range(std::string_view metric, std::string_view statistic,
                                   std::span<const OpenRequest>) const override {
    return metric == "delivery_time" ? delivery_range(statistic, false) : std::nullopt;
  }
  std::optional<FigureRange> range_with_failures(std::string_view, std::string_view statistic,
                                                 std::span<const OpenRequest>) const override {
    return delivery_range(statistic, true);
  }

 private:
  bool is_member(NodeId node) const {
    return nodes().contains(node) && !others_.contains(node);
  }
  const DeliveryAccount& forecast() const {
    account_.update_losses();
    return account_;
  }
  std::optional<FigureRange> delivery_range(std::string_view statistic, bool counts_failures) const {
    const auto is_in_window = [this](const DeliveryAccount::Message* one) { return window().contains(one->published); };
    const DeliveryAccount::Unprocessed unprocessed = forecast().unprocessed();
    std::vector<std::int64_t> ages;
    for (const DeliveryAccount::Message* message : unprocessed.pending)
      if (is_in_window(message)) ages.push_back((end() - message->published).nanoseconds());
    return range_of_unfinished(delivery_time_.summary(), statistic, ages,
                               counts_failures ? std::ranges::count_if(unprocessed.failed, is_in_window) : 0);
  }
  void on_event(const Record& event) {
    if (const auto ended = kRebalanceEnded.in(event); ended && nodes().contains(ended->group))
      rebalance_time_.add(event.time, ended->duration.nanoseconds());
    if (const auto delivered = kMessageDelivered.in(event); delivered && nodes().contains(delivered->subscriber))
      handed_out_[delivered->operation] = event.time;
    if (const auto requeued = kMessageRequeued.in(event); requeued && nodes().contains(requeued->subscriber))
      if (const auto crash = crashed_.find(requeued->subscriber);
          crash != crashed_.end() && handed_out_[requeued->operation] < crash->second)
        abandoned_time_.add(event.time, (event.time - crash->second).nanoseconds());
    if (consuming::kMessageBegun.is(event) && is_member(event.node) && window().contains(event.time)) {
      const DeliveryAccount::Lag lag = account_.lag_at(event);
      lag_.add(event.time, lag.messages);
      if (lag.stored) lag_time_.add(event.time, (event.time - *lag.stored).nanoseconds());
    }
  }
  void on_done(const DeliveryAccount::Done& done, Instant when) {
    handled_.add(when);
    if (done.is_late) out_of_order_.add(when);
    if (done.is_repeated)
      handled_again_.add(when);
    else
      delivery_time_.add(window().date_of_request(done.message->published, when),
                         (when - done.message->published).nanoseconds());
  }
  void on_reassignment(const DeliveryAccount::Reassignment& change, Instant when) {
    const std::pair partition(change.group, change.partition);
    if (const auto since = unowned_since_.extract(partition)) unowned_.add(since.mapped(), when);
    if (change.owner == kNoNode && nodes().contains(change.former)) unowned_since_[partition] = when;
  }

  mutable DeliveryAccount account_;  // its forecast is computed only on demand
  std::set<std::string> groups_;  // those that process messages and have a measured node
  std::optional<std::int64_t> lost_;  // by these groups; set exactly when the ledger has reported
  std::set<NodeId> others_;  // consumers that the account cannot follow
  bool is_measured_ = true;  // false if a stored scenario asks about nodes that process no messages
  Count handled_{window()}, handled_again_{window()}, out_of_order_{window()}, filtered_{window()};
  Samples delivery_time_{window()}, lag_{window()}, lag_time_{window()}, rebalance_time_{window()},
      abandoned_time_{window()};
  std::vector<std::int64_t> waiting_;  // the age of the oldest message that waits at the end, if any
  std::map<NodeId, Instant> crashed_;
  std::map<std::int64_t, Instant> handed_out_;  // by operation, the last time
  std::map<std::pair<NodeId, std::int32_t>, Instant> unowned_since_;  // by group and partition
  Periods unowned_{window()};
};

}  // namespace

bool processes_messages(const NodeKind& kind) {
  if (!kind.consumer || kind.consumer->effect == ConsumerRole::Effect::none) return kind.consumer.has_value();
  return kind.consumer->effect == ConsumerRole::Effect::calls &&
         std::ranges::count(kind.fields, event_sourcing::kReading.id(), &Field::id) == 0;
}

void read_lost_messages(Measure& measure, const DataReport& report) {
  if (auto* reader = dynamic_cast<SubscriptionMeasure*>(&measure)) reader->read(report);
}

constinit const MetricFamily subscription_metrics{"messages to process", processes_messages, kOfSubscriptions,
                                                  make_measure<SubscriptionMeasure>};

}  // namespace orrery
