#include "patterns/cqrs/unfinished_work.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "parts/kit/measure.h"
#include "parts/kit/node_kind.h"
#include "parts/kit/system_graph.h"
#include "parts/kit/window_state.h"
#include "parts/pubsub/broker_events.h"
#include "parts/pubsub/delivery_account.h"
#include "parts/pubsub/subscription_metrics.h"
#include "patterns/cqrs/followed_work.h"

namespace orrery {

namespace {

constexpr Metric kOfUnfinishedWork[] = {
    {.name = "unfinished_age",
     .unit = MetricUnit::duration,
     .form = MetricForm::histogram,
     .help = "Age of the messages or changes that a consumer has not finished, from the time that they were stored. "
             "They can be at the broker, in a queue, in progress, or held by a consumer that is down, paused or cut "
             "off. Each gives a sample when it is first finished, and the oldest unfinished one gives a sample at the "
             "end of the period. So `max` is the highest age that unfinished work has reached",
     .caption = {"age of unfinished work[ at ]", Aggregation::trailing, Better::lower},
     .harm = Harm::backlog,
     .finding = "{group} fell up to {amount} behind"}};

bool records_any(const NodeKind& kind, const CountedEvents& events) {
  return std::ranges::any_of(kind.events, [&](const DomainEvent& event) { return events.contains(event.id()); });
}

// An MQTT client only receives messages, so it has no work to finish. A change capture has no single source.
bool has_unfinished_work(const NodeKind& kind) {
  return effect_of(kind) != ConsumerRole::Effect::none &&
         std::ranges::count(*kind.parameters, LinkType::reads, &Parameter::link) > 0;
}

// The unfinished work of all consumers of a system.
class UnfinishedWork {
 public:
  // Work of a consumer that has stopped waiting.
  struct Ended {
    NodeId consumer;
    Instant since;
  };

  UnfinishedWork(const RunInfo& info, const SystemGraph& system) {
    SystemGraph::Groups followers;
    for (const GroupSpec& group : system.groups())
      if (has_unfinished_work(*group.kind))
        (processes_messages(*group.kind) ? subscribers_ : followers).push_back(&group);
    if (!followers.empty()) followed_.emplace(info, followers);
    if (subscribers_.empty()) return;
    const auto is_subscriber = [this, &system](NodeId node) {
      return std::ranges::count(subscribers_, system.group_of(node)) > 0;
    };
    deliveries_.emplace(is_subscriber, pubsub::DeliveryAccount::Scope::promises);
    deliveries_->on_start(info);
    for (const GroupSpec* group : subscribers_)
      if (records_any(*group->kind, pubsub::kPartitionTaken) && group->values.word("start_from") == "earliest")
        deliveries_->owe_from_start(*group);
  }

  void on_record(const Record& record) {
    if (const auto since = followed_ ? followed_->on_record(record) : std::nullopt)
      ended_.push_back({record.node, *since});
    if (!deliveries_) return;
    if (const NodeId node = deliveries_->consumer_giving_up(record); node != kNoNode)
      if (const auto since = deliveries_->oldest_unfinished(node)) ended_.push_back({node, *since});
    deliveries_->on_record(record);
    for (const pubsub::DeliveryAccount::Done& done : deliveries_->done())
      if (!done.is_repeated) ended_.push_back({done.member, done.message->stored_at()});
  }
  // What the Records since forget_ended() have ended.
  const std::vector<Ended>& ended() const { return ended_; }
  void forget_ended() { ended_.clear(); }

  // Instant::max() if the nodes have nothing to do.
  Instant oldest(const NodeSet& nodes, const SystemGraph& system) {
    Instant oldest = Instant::max();
    for (const GroupSpec& group : system.groups()) {
      const bool is_subscriber = std::ranges::count(subscribers_, &group) > 0;
      for (const NodeId node : group.nodes) {
        if (!nodes.contains(node)) continue;
        std::optional<Instant> since;
        if (is_subscriber && deliveries_)
          since = deliveries_->oldest_unfinished(node);
        else if (followed_)
          since = followed_->oldest_unfinished(node);
        oldest = std::min(oldest, since.value_or(oldest));
        if (is_subscriber && shares_work(*group.kind, group.values)) break;
      }
    }
    return oldest;
  }

 private:
  SystemGraph::Groups subscribers_;
  std::optional<pubsub::DeliveryAccount> deliveries_;
  std::optional<cqrs::FollowedWork> followed_;
  std::vector<Ended> ended_;
};

class UnfinishedWorkMeasure final : public Measure {
 public:
  using Measure::Measure;

  bool reads(RecordKind kind, NameId) const override {
    return system_ != nullptr && !is_traffic(kind) && kind != RecordKind::state;
  }
  bool reads_all_nodes() const override { return true; }
  void on_system(const SystemGraph& system) override { system_ = &system; }
  void on_start(const RunInfo& info) override {
    if (system_ != nullptr && is_keeper()) work_ = std::make_unique<UnfinishedWork>(info, *system_);
  }
  void on_record(const Record& record) override {
    if (is_keeper()) work_->forget_ended();
    if (keeps_history_at(record.time)) work_->on_record(record);
    if (is_closed_) return;
    is_closed_ = record.time >= window().end;
    if (is_closed_) oldest_ = work().oldest(nodes(), *system_);
    for (const auto& [consumer, since] : work().ended()) {
      if (!nodes().contains(consumer)) continue;
      ages_.add(record.time, (record.time - since).nanoseconds());
      if (is_closed_) oldest_ = std::min(oldest_, since);
    }
  }
  void on_finish() override {
    if (system_ != nullptr && !is_closed_) oldest_ = work().oldest(nodes(), *system_);
  }

  std::optional<double> figure(std::string_view metric, std::string_view statistic) const override {
    return statistic_of(histogram(metric), statistic);
  }
  Histogram histogram(std::string_view) const override {
    const Instant last = std::min(end(), window().written_end());
    const bool is_idle = oldest_ > last;
    if (system_ == nullptr || !has_begun(window(), end()) || (is_idle && ages_.count() > 0)) return ages_.summary();
    const std::int64_t age = is_idle ? 0 : (last - oldest_).nanoseconds();
    return ages_.with({&age, 1});
  }

 private:
  bool is_keeper() const { return &history_keeper<UnfinishedWorkMeasure>() == this; }
  UnfinishedWork& work() const { return *history_keeper<UnfinishedWorkMeasure>().work_; }

  const SystemGraph* system_ = nullptr;
  std::unique_ptr<UnfinishedWork> work_;  // only in the keeper
  Samples ages_{window()};
  Instant oldest_ = Instant::max();  // at the end of the window, or now
  bool is_closed_ = false;           // a Record has come after the window
};

}  // namespace

constinit const MetricFamily unfinished_work_metrics{"messages or changes to process", has_unfinished_work,
                                                     kOfUnfinishedWork, make_measure<UnfinishedWorkMeasure>};

}  // namespace orrery
