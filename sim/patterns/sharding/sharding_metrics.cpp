#include "patterns/sharding/sharding_metrics.h"

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "kit/measure_events.h"
#include "kit/node_kind.h"
#include "patterns/sharding/sharding_events.h"
#include "services/data/shard_map.h"

namespace orrery {

using namespace sharding;

namespace {

constexpr Metric kOfShards[] = {
    {.name = "misrouted",
     .unit = MetricUnit::count,
     .help = "requests that came to a shard that does not have their key, and were sent on",
     .counts = kMisrouted,
     .summary = "figure",
     .by_phase = "figure"},
    {.name = "range_pause",
     .unit = MetricUnit::duration,
     .form = MetricForm::histogram,
     .help = "for how long a range that changed hands answered nobody: from the pause at its old owner until that one "
             "heard that the other has it; one sample for each range",
     .samples = {kHandedOver, &Record::c},
     .summary = "p50 max"},
    {.name = "copied_bytes",
     .unit = MetricUnit::bytes,
     .help = "sent to other shards in copies of ranges; what was sent twice counts twice",
     .summary = "figure"},
    {.name = "stall",
     .unit = MetricUnit::duration,
     .form = MetricForm::histogram,
     .help = "with hand_over: redis, for how long a node answered nobody while it sent keys to another",
     .samples = {kStalled, &Record::a},
     .summary = "max"},
    {.name = "promotions",
     .unit = MetricUnit::count,
     .help = "with hand_over: redis, replicas that took their master's place",
     .counts = kPromoted},
    {.name = "writes_lost",
     .unit = MetricUnit::count,
     .help = "with hand_over: redis, writes that a master has acknowledged, and that the replica which takes its place "
             "lacks"},
};

class ShardingMeasure final : public EventMeasure {
 public:
  ShardingMeasure(NodeSet nodes, Window window, std::span<const Metric> metrics)
      : EventMeasure(std::move(nodes), window, metrics) {}

  std::optional<double> figure(std::string_view metric, std::string_view statistic) const override {
    if (metric == "writes_lost") return static_cast<double>(lost_);
    return metric == "copied_bytes" ? static_cast<double>(copied_) : EventMeasure::figure(metric, statistic);
  }

 private:
  void on_event(const Record& event, bool is_counted) override {
    if (event.name == kBatchSent.id() && is_counted) copied_ += event.a;
    const std::int64_t lost = lost_by(event);
    if (is_counted) lost_ += lost;
  }

  // A master that never comes back cannot tell what it had: the loss is read off the offsets.
  std::int64_t lost_by(const Record& event) {
    if (event.name == kWriteStreamed.id()) {
      Master& master = masters_[event.node];
      if (master.is_replaced) return 1;
      master.offsets.push_back(event.a);
    } else if (event.name == kPromoted.id()) {
      masters_.erase(event.node);
      const Master former = std::exchange(masters_[event.peer], {.is_replaced = true});
      return std::ranges::count_if(former.offsets, [&](std::int64_t offset) { return offset > event.b; });
    }
    return 0;
  }

  struct Master {
    std::vector<std::int64_t> offsets = {};  // of the writes of clients
    bool is_replaced = false;
  };
  std::map<NodeId, Master> masters_;
  std::int64_t copied_ = 0, lost_ = 0;
};

constexpr Metric kOfRouters[] = {
    {.name = "counted",
     .unit = MetricUnit::count,
     .form = MetricForm::histogram,
     .help = "how many records the shards had together, for each count of all",
     .samples = {kCounted, &Record::b},
     .summary = "max"},
};

constexpr Metric kOfDirectories[] = {
    {.name = "ranges_moved",
     .unit = MetricUnit::count,
     .help = "ranges that the directory ordered to move to another shard",
     .counts = kMoveOrdered,
     .summary = "figure"},
    {.name = "moves_refused",
     .unit = MetricUnit::count,
     .help = "moves that a balancer asked for, and that the directory did not order",
     .counts = kMoveRefused},
    {.name = "moved_share",
     .unit = MetricUnit::percent,
     .help =
         "of the pieces of the key space, how many had to move when shards came or went; the mean of all such changes",
     .summary = "figure"},
    {.name = "share_spread",
     .unit = MetricUnit::ratio,
     .help = "the largest share of the key space that a shard has, whatever lies in it, by the mean of those that have "
             "any; at the end of the window",
     .summary = "figure"},
};

class MovedMeasure final : public EventMeasure {
 public:
  MovedMeasure(NodeSet nodes, Window window, std::span<const Metric> metrics)
      : EventMeasure(std::move(nodes), window, metrics) {}

  std::optional<double> figure(std::string_view metric, std::string_view statistic) const override {
    if (metric == "share_spread") return share_spread();
    if (metric != "moved_share") return EventMeasure::figure(metric, statistic);
    return quotient_of(static_cast<double>(to_move_), static_cast<double>(pieces_));
  }

 private:
  void on_event(const Record& event, bool is_counted) override {
    if (event.name == kPlaced.id()) map_.learn({{event.a, event.b}, event.peer, kNoNode, event.c});
    if (event.name != kReshardingBegan.id() || !is_counted) return;
    to_move_ += event.a;
    pieces_ += event.b;
  }

  std::optional<double> share_spread() const {
    std::map<NodeId, std::int64_t> held;
    std::int64_t sum = 0, most = 0;
    for (const ShardMap::Entry& entry : map_.entries()) {
      if (entry.owner == kNoNode) continue;
      const std::int64_t length = entry.range.to - entry.range.from;
      sum += length;
      most = std::max(most, held[entry.owner] += length);
    }
    return quotient_of(static_cast<double>(most) * static_cast<double>(held.size()), static_cast<double>(sum));
  }

  std::int64_t to_move_ = 0, pieces_ = 0;
  ShardMap map_{ShardMap::kEnd};
};

bool is_kind(const NodeKind& kind, std::string_view name) { return kind.name == name; }

}  // namespace

constinit const MetricFamily sharding_metrics{
    "ranges of the data", [](const NodeKind& kind) { return is_kind(kind, "shard") || is_kind(kind, "replica-shard"); },
    kOfShards, make_measure<ShardingMeasure>};
constinit const MetricFamily router_metrics{
    "counts of all records", [](const NodeKind& kind) { return is_kind(kind, "shard-router"); }, kOfRouters};
constinit const MetricFamily move_metrics{"shards to place the data on",
                                          [](const NodeKind& kind) { return is_kind(kind, "shard-directory"); },
                                          kOfDirectories, make_measure<MovedMeasure>};

}  // namespace orrery
