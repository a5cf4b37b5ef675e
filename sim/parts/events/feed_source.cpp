#include "parts/events/feed_source.h"

#include <algorithm>
#include <deque>
#include <span>
#include <utility>
#include <vector>

#include "parts/data/change_log.h"
#include "parts/data/journal.h"
#include "parts/kit/node_kind.h"
#include "parts/protocol/fence.h"

namespace orrery {

namespace {

constexpr Duration kDirectoryWait = Duration::seconds(1);

// The batch without its events and positions.
EventBatch emptied(EventBatch batch, std::int64_t position) {
  static const Fetched::Events none = std::make_shared<const std::vector<StoredEvent>>();
  batch.from = batch.next = position;
  batch.events = none;
  batch.places.clear();
  return batch;
}

EventBatch without_fences(EventBatch batch) {
  std::vector<StoredEvent> events;
  const std::vector<FeedPlace> places = std::exchange(batch.places, {});
  for (std::size_t i = 0; i < places.size(); ++i) {
    if ((*batch.events)[i].what == kRaise) continue;
    events.push_back((*batch.events)[i]);
    batch.places.push_back(places[i]);
  }
  batch.events = std::make_shared<const std::vector<StoredEvent>>(std::move(events));
  return batch;
}

class FeedSource final : public EventReader {
 public:
  FeedSource(ReaderSettings settings, EventSink& sink, std::size_t replicas, NodeId directory)
      : settings_(std::move(settings)),
        sink_(sink),
        nodes_(settings_.source->nodes),
        replicas_(replicas),
        directory_(directory),
        directory_reader_(settings_.batch, kDirectoryWait, settings_.number) {
    for (std::size_t first = 0; first < nodes_.size(); first += replicas)
      partitions_.emplace_back(FeedReader(settings_.batch, settings_.wait, settings_.number));
  }

  void start(Context& ctx, const Positions& from, const FeedHoles& holes) override {
    const std::int64_t unsaved = settings_.starts_at_latest ? kFeedEnd : 0;
    hole_count_ = held_count_ = 0;
    for (std::size_t number = 0; number < partitions_.size(); ++number) {
      Partition& partition = partitions_[number];
      partition.held.clear();
      partition.held_from = 0;
      partition.delivered = number < from.size() ? from[number] : unsaved;
      partition.reader.use_replicas(nodes_.subspan(number * replicas_, replicas_));
      partition.reader.start(ctx, nodes_[number * replicas_], partition.delivered,
                             number == 0 && holes.size() > 0 ? holes : FeedHoles(settings_.holes));
      hole_count_ += partition.reader.holes().size();
    }
    if (directory_ != kNoNode) directory_reader_.start(ctx, directory_, 0);
  }

  bool on_message(Context& ctx, const Envelope& envelope) override {
    const auto* fetched = envelope.as<Fetched>();
    if (fetched == nullptr || fetched->reader != settings_.number) return false;
    const NodeId from = envelope.from();
    if (from == directory_) {
      if (const auto events = directory_reader_.on_fetched(ctx, from, *fetched))
        for (const StoredEvent& event : *events)
          partitions_.at(static_cast<std::size_t>(event.key)).is_abandoned = event.value != 0;
    } else if (from >= nodes_.front() && from <= nodes_.back()) {
      on_fetched(ctx, (index(from) - index(nodes_.front())) / replicas_, from, *fetched);
    } else {
      return false;
    }
    release(ctx);
    return true;
  }

  bool on_timer(Context& ctx, TimerId timer) override {
    if (std::ranges::none_of(partitions_, [&](Partition& one) { return one.reader.on_timer(ctx, timer); }))
      return directory_ != kNoNode && directory_reader_.on_timer(ctx, timer);
    release(ctx);
    return true;
  }

  void on_reset(Context& ctx, NodeId peer) override {
    for (Partition& partition : partitions_) partition.reader.on_reset(ctx, peer);
    directory_reader_.on_reset(ctx, peer);
  }

  void audit(NodeId self, Audit& audit) const override {
    for (const std::int64_t hole : partitions_.front().reader.holes().positions()) audit.awaits(self, hole);
    for (const Partition& partition : partitions_)
      for (const EventBatch& batch : partition.held)
        for (const StoredEvent& event : *batch.events) audit.offers_to(self, event);
    for (const Envelope& envelope : audit.inbound())
      if (const auto* fetched = envelope.as<Fetched>())
        for (const StoredEvent& event : *fetched->events) audit.offers_to(self, event);
  }

  std::size_t hole_count() const override { return hole_count_; }

 private:
  struct Partition {
    explicit Partition(FeedReader feed_reader) : reader(std::move(feed_reader)) {}
    FeedReader reader;
    std::int64_t delivered = 0;   // the sink has everything before this position
    std::deque<EventBatch> held;  // fetched, and behind a barrier
    std::size_t held_from = 0;    // the first event of held.front() that is not delivered
    bool is_abandoned = false;
  };

  void on_fetched(Context& ctx, std::size_t number, NodeId from, const Fetched& fetched) {
    Partition& partition = partitions_[number];
    if (!partition.reader.expects(from, fetched)) return;
    if (fetched.from == kFeedEnd) journal(ctx).subscribed(ctx.self(), static_cast<std::int32_t>(number));
    EventBatch batch{.partition = static_cast<std::int32_t>(number),
                     .source = nodes_[number * replicas_],
                     .from = fetched.from == kFeedEnd ? fetched.next : fetched.from,
                     .next = fetched.next,
                     .end = std::max(partition.reader.end(), fetched.end),
                     .first = fetched.first,
                     .events = fetched.events,
                     .places = fetched.places};
    // The reader's timer repeats the fetch.
    if (settings_.stops_at_deleted && batch.first > batch.from) return deliver(ctx, emptied(batch, batch.from));
    hole_count_ -= partition.reader.holes().size();
    partition.reader.on_fetched(ctx, from, fetched);
    hole_count_ += partition.reader.holes().size();
    if (partition.held.empty() && std::ranges::count(*batch.events, kFeedBarrier, &StoredEvent::what) == 0)
      return deliver(ctx, batch);
    // The consumer's lag includes what is held.
    if (!partition.held.empty()) deliver(ctx, emptied(batch, partition.delivered));
    if (batch.next <= batch.from) return;
    partition.held.push_back(std::move(batch));
    ++held_count_;
  }

  void deliver(Context& ctx, const EventBatch& batch) {
    partitions_[static_cast<std::size_t>(batch.partition)].delivered = batch.next;
    if (std::ranges::count(*batch.events, kRaise, &StoredEvent::what) > 0 && passes_events_on(ctx.self()))
      return sink_.on_events(ctx, without_fences(batch));
    sink_.on_events(ctx, batch);
  }

  // A change capture waits for the fences of its migration, and a view copies every row of its store.
  bool passes_events_on(NodeId reader) const {
    const GroupSpec* group = system_of(settings_.source->values).group_of(reader);
    return group != nullptr && group->linked(LinkType::reads) != nullptr && !is_view(*group->kind);
  }

  // Progress in one partition may satisfy a barrier in any other.
  void release(Context& ctx) {
    for (bool has_advanced = held_count_ > 0; std::exchange(has_advanced, false);)
      for (Partition& partition : partitions_)
        while (!partition.held.empty() && release_first(ctx, partition)) has_advanced = true;
  }

  // Delivers the first held batch up to its first unsatisfied barrier. False if that is nothing.
  bool release_first(Context& ctx, Partition& partition) {
    const EventBatch& held = partition.held.front();
    const std::vector<StoredEvent>& all = *held.events;
    std::size_t end = partition.held_from;
    while (end < all.size() && (all[end].what != kFeedBarrier || is_satisfied(partition, *all[end].body.as<Barrier>())))
      ++end;
    const std::int64_t next = end < all.size() ? held.places[end].position : held.next;
    if (next <= partition.delivered) return false;
    EventBatch batch = emptied(held, partition.delivered);
    batch.next = next;
    batch.end = partition.reader.end();
    std::vector<StoredEvent> events;
    for (std::size_t i = std::exchange(partition.held_from, end < all.size() ? end : 0); i < end; ++i) {
      if (all[i].what == kFeedBarrier) continue;
      events.push_back(all[i]);
      batch.places.push_back(held.places[i]);
    }
    batch.events = std::make_shared<const std::vector<StoredEvent>>(std::move(events));
    if (end == all.size()) {
      partition.held.pop_front();
      --held_count_;
    }
    deliver(ctx, batch);
    return true;
  }

  bool is_satisfied(const Partition& waiting, const Barrier& barrier) const {
    for (std::size_t number = 0; number < barrier.size(); ++number) {
      const Partition& other = partitions_[number];
      const bool is_lost = other.is_abandoned && other.reader.is_stalled() && other.reader.position() < barrier[number];
      if (&other != &waiting && barrier[number] > std::max<std::int64_t>(other.delivered, 0) && !is_lost) return false;
    }
    return true;
  }

  const ReaderSettings settings_;
  EventSink& sink_;
  const std::span<const NodeId> nodes_;
  const std::size_t replicas_;
  const NodeId directory_;
  FeedReader directory_reader_;
  std::deque<Partition> partitions_;
  std::size_t hole_count_ = 0, held_count_ = 0;  // of all partitions
};

}  // namespace

std::unique_ptr<EventReader> make_feed_reader(const ReaderSettings& settings, EventSink& sink) {
  return make_replicated_feed_reader(settings, sink, 1);
}

std::unique_ptr<EventReader> make_replicated_feed_reader(const ReaderSettings& settings, EventSink& sink,
                                                         std::size_t replicas, NodeId directory) {
  return std::make_unique<FeedSource>(settings, sink, replicas, directory);
}

}  // namespace orrery
