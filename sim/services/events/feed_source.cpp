#include "services/events/feed_source.h"

#include <algorithm>
#include <utility>

namespace orrery {

namespace {

class FeedSource final : public EventReader {
 public:
  FeedSource(ReaderSettings settings, EventSink& sink, const std::vector<std::span<const NodeId>>& partitions)
      : settings_(std::move(settings)), sink_(sink) {
    for (const std::span<const NodeId> replicas : partitions)
      partitions_.push_back({replicas, FeedReader(settings_.batch, settings_.wait, settings_.number)});
  }

  void start(Context& ctx, const Positions& from, const FeedHoles& holes) override {
    for (std::size_t number = 0; number < partitions_.size(); ++number) {
      Partition& partition = partitions_[number];
      const std::int64_t unsaved = settings_.starts_at_latest ? kFeedEnd : 0;
      partition.reader.use_replicas(partition.replicas);
      partition.reader.start(ctx, partition.replicas.front(), number < from.size() ? from[number] : unsaved,
                             number == 0 && holes.size() > 0 ? holes : FeedHoles(settings_.holes));
    }
  }

  bool on_message(Context& ctx, const Envelope& envelope) override {
    const auto* fetched = envelope.as<Fetched>();
    if (fetched == nullptr || fetched->reader != settings_.number) return false;
    const auto partition = std::ranges::find_if(
        partitions_, [&](const Partition& one) { return std::ranges::count(one.replicas, envelope.from()) > 0; });
    if (partition == partitions_.end()) return false;
    if (partition->reader.expects(envelope.from(), *fetched)) on_fetched(ctx, *partition, envelope.from(), *fetched);
    return true;
  }

  bool on_timer(Context& ctx, TimerId timer) override {
    return std::ranges::any_of(partitions_, [&](Partition& one) { return one.reader.on_timer(ctx, timer); });
  }

  void on_reset(Context& ctx, NodeId peer) override {
    for (Partition& partition : partitions_) partition.reader.on_reset(ctx, peer);
  }

  std::size_t hole_count() const override {
    std::size_t count = 0;
    for (const Partition& partition : partitions_) count += partition.reader.holes().size();
    return count;
  }

 private:
  struct Partition {
    std::span<const NodeId> replicas;
    FeedReader reader;
  };

  void on_fetched(Context& ctx, Partition& partition, NodeId from, const Fetched& fetched) {
    EventBatch batch{.partition = static_cast<std::int32_t>(&partition - partitions_.data()),
                     .source = partition.replicas.front(),
                     .from = fetched.from == kFeedEnd ? fetched.next : fetched.from,
                     .next = fetched.next,
                     .first = fetched.first,
                     .events = fetched.events,
                     .places = fetched.places};
    if (settings_.stops_at_deleted && batch.first > batch.from) {
      // The reader's timer repeats the fetch.
      batch.next = batch.from;
      batch.events = std::make_shared<const std::vector<StoredEvent>>();
      batch.places.clear();
    } else {
      partition.reader.on_fetched(ctx, from, fetched);
    }
    batch.end = std::max(partition.reader.end(), fetched.end);
    sink_.on_events(ctx, batch);
  }

  const ReaderSettings settings_;
  EventSink& sink_;
  std::vector<Partition> partitions_;
};

}  // namespace

std::unique_ptr<EventReader> make_feed_reader(const ReaderSettings& settings, EventSink& sink) {
  std::vector<std::span<const NodeId>> partitions;
  for (const NodeId& node : settings.source->nodes) partitions.emplace_back(&node, 1);
  return make_partitioned_feed_reader(settings, sink, partitions);
}

std::unique_ptr<EventReader> make_partitioned_feed_reader(const ReaderSettings& settings, EventSink& sink,
                                                          const std::vector<std::span<const NodeId>>& partitions) {
  return std::make_unique<FeedSource>(settings, sink, partitions);
}

}  // namespace orrery
