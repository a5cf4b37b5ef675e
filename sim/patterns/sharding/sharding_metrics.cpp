#include "patterns/sharding/sharding_metrics.h"

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "parts/kit/measure_events.h"
#include "parts/kit/node_kind.h"
#include "parts/kit/window_state.h"
#include "parts/sharding/sharding_events.h"
#include "patterns/sharding/placement_history.h"

namespace orrery {

using namespace sharding;

namespace {

constexpr Metric kOfShards[] = {
    {.name = "misrouted",
     .unit = MetricUnit::count,
     .help = "Requests that were redirected because they reached a shard that does not own their key",
     .counts = kMisrouted,
     .summary = "figure",
     .by_phase = "figure",
     .caption = {"request~ sent to the wrong shard[ of ]", Aggregation::total, Better::lower}},
    {.name = "range_pause",
     .unit = MetricUnit::duration,
     .form = MetricForm::histogram,
     .help = "Time for which requests to a chunk (a group of keys) are blocked at the end of its move to another "
             "shard. The pause ends when the old shard learns that the new shard owns the chunk",
     .samples = sampled<&RangeHandedOver::pause>(kHandedOver),
     .summary = "p50 max",
     .caption = {"pause of a moving chunk", Aggregation::so_far, Better::lower}},
    {.name = "copied_bytes",
     .unit = MetricUnit::bytes,
     .help = "Bytes sent to move data between shards, including retransmissions",
     .summary = "figure",
     .caption = {"copied between shards[ of ]"}},
    {.name = "stall",
     .unit = MetricUnit::duration,
     .form = MetricForm::histogram,
     .help = "Time for which a Redis node serves no requests because it is moving one batch of keys to another node",
     .samples = sampled<&MigrationStall::duration>(kStalled),
     .summary = "max",
     .caption = {"stall[ of ] while keys move", Aggregation::so_far, Better::lower}},
    {.name = "promotions",
     .unit = MetricUnit::count,
     .help = "Redis replicas promoted to master",
     .counts = kPromoted,
     .caption = {"replica~[ of ] promoted to master", Aggregation::total, Better::lower},
     .harm = Harm::mechanism,
     .finding = "{group} promoted {amount} replica{s} to master"},
    {.name = "writes_lost",
     .unit = MetricUnit::count,
     .help = "Writes that a Redis master acknowledged but that the replica promoted in its place never received",
     .summary = "figure",
     .caption = {"acknowledged write~ lost[ by ]", Aggregation::total, Better::zero},
     .harm = Harm::lost_data,
     .finding = "{group} lost {amount} acknowledged write{s}"},
};

class ShardingMeasure final : public EventMeasure {
 public:
  ShardingMeasure(NodeSet nodes, Window window, std::span<const Metric> metrics)
      : EventMeasure(std::move(nodes), window, metrics) {}

  std::optional<double> figure(std::string_view metric, std::string_view statistic) const override {
    if (metric == "writes_lost") return lost_.total();
    return metric == "copied_bytes" ? copied_.total() : EventMeasure::figure(metric, statistic);
  }

 private:
  bool reads_event(NameId name) const override {
    return CountedEvents(kBatchSent, kWriteStreamed, kPromoted).contains(name);
  }
  void on_event(const Record& event) override {
    if (const auto sent = kBatchSent.in(event)) copied_.add(event.time, sent->bytes);
    lost_.add(event.time, lost_by(event));
  }

  // A master that never comes back cannot tell what it had: the loss is read off the offsets.
  std::int64_t lost_by(const Record& event) {
    if (const auto streamed = kWriteStreamed.in(event)) {
      Master& master = masters_[event.node];
      if (master.is_replaced) return 1;
      master.add_write(streamed->offset);
    } else if (const auto promoted = kPromoted.in(event)) {
      masters_.erase(event.node);
      const Master former = std::exchange(masters_[promoted->former_master], {.is_replaced = true});
      return former.writes_after(promoted->offset);
    }
    return 0;
  }

  struct Master {
    // The offsets of clients' writes, as closed ranges. Most are consecutive, so a long run needs few ranges.
    std::vector<std::pair<std::int64_t, std::int64_t>> offsets = {};
    bool is_replaced = false;

    void add_write(std::int64_t offset) {
      if (!offsets.empty() && offsets.back().second + 1 == offset)
        offsets.back().second = offset;
      else
        offsets.emplace_back(offset, offset);
    }
    std::int64_t writes_after(std::int64_t offset) const {
      std::int64_t count = 0;
      for (const auto& [first, last] : offsets) count += last - std::clamp(offset, first - 1, last);
      return count;
    }
  };
  std::map<NodeId, Master> masters_;
  Count copied_{window()}, lost_{window()};
};

constexpr Metric kOfRouters[] = {
    {.name = "counted",
     .unit = MetricUnit::count,
     .form = MetricForm::histogram,
     .help = "Result of each client query that counts the records on all shards",
     .samples = sampled<&RecordsCounted::count>(kCounted),
     .summary = "max",
     .caption = {"number of records counted[ by ]", Aggregation::so_far, Better::lower}},
};

constexpr Metric kOfDirectories[] = {
    {.name = "ranges_moved",
     .unit = MetricUnit::count,
     .help = "Number of times the shard directory started moving a chunk (a group of keys) to another shard",
     .counts = kMoveOrdered,
     .summary = "figure",
     .caption = {"chunk move~ started[ by ]"},
     .harm = Harm::mechanism,
     .finding = "{group} started {amount} chunk move{s}"},
    {.name = "moves_refused",
     .unit = MetricUnit::count,
     .help = "Number of times the shard directory rejected a balancer's request to move data between shards",
     .counts = kMoveRefused,
     .caption = {"chunk move~ rejected[ by ]", Aggregation::total, Better::lower}},
    {.name = "moved_fraction",
     .unit = MetricUnit::percent,
     .help = "Percentage of chunks (groups of keys) that must change shard when a shard is added or removed, averaged "
             "over all such changes",
     .summary = "figure",
     .caption = {"of chunks[ of ] have to move", Aggregation::level, Better::lower}},
    {.name = "shard_imbalance",
     .unit = MetricUnit::ratio,
     .help = "Imbalance at the end of the measured period: the largest shard's share of all keys divided by the mean "
             "share per shard; 1 is perfectly even",
     .summary = "figure",
     .caption = {"times the mean share on the largest shard[ of ]", Aggregation::level, Better::lower}},
};

class MovedMeasure final : public EventMeasure {
 public:
  MovedMeasure(NodeSet nodes, Window window, std::span<const Metric> metrics)
      : EventMeasure(std::move(nodes), window, metrics) {}

  std::optional<double> figure(std::string_view metric, std::string_view statistic) const override {
    if (metric == "shard_imbalance") return shard_imbalance();
    if (metric != "moved_fraction") return EventMeasure::figure(metric, statistic);
    return quotient_of(to_move_.total(), pieces_.total());
  }

 private:
  bool reads_event(NameId) const override { return true; }
  void on_event(const Record& event) override {
    if (event.time >= window().end) return;
    if (kPlaced.is(event) || kRangeRecovered.is(event)) placements_[event.node].follow(event);
    const auto began = kReshardingBegan.in(event);
    if (!began) return;
    to_move_.add(event.time, began->chunks_to_move);
    pieces_.add(event.time, began->chunks);
  }

  // Of several directories, the highest.
  std::optional<double> shard_imbalance() const {
    std::optional<double> highest;
    if (!has_begun(window(), end())) return highest;
    for (const auto& [directory, placement] : placements_) {
      double sum = 0, most = 0, shards = 0;
      for (const auto& [shard, positions] : placement.held()) {
        sum += static_cast<double>(positions);
        most = std::max(most, static_cast<double>(positions));
        shards += positions > 0 ? 1 : 0;
      }
      highest = std::max(highest, quotient_of(most * shards, sum));
    }
    return highest;
  }

  Count to_move_{window()}, pieces_{window()};
  std::map<NodeId, PlacementHistory> placements_;  // by directory
};

bool is_kind(const NodeKind& kind, std::string_view name) { return kind.name == name; }

}  // namespace

constinit const MetricFamily sharding_metrics{
    "chunks of sharded data",
    [](const NodeKind& kind) { return is_kind(kind, "shard") || is_kind(kind, "replica-shard"); }, kOfShards,
    make_measure<ShardingMeasure>};
constinit const MetricFamily router_metrics{
    "cross-shard count queries", [](const NodeKind& kind) { return is_kind(kind, "shard-router"); }, kOfRouters};
constinit const MetricFamily move_metrics{"shard map",
                                          [](const NodeKind& kind) { return is_kind(kind, "shard-directory"); },
                                          kOfDirectories, make_measure<MovedMeasure>};

}  // namespace orrery
