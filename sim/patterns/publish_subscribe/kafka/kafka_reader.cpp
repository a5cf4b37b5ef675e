#include "patterns/publish_subscribe/kafka/kafka_reader.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "parts/data/journal.h"
#include "parts/pubsub/kafka/topic_view.h"
#include "parts/pubsub/publishing.h"

namespace orrery::pubsub {

namespace {

class KafkaReader final : public EventReader {
 public:
  KafkaReader(ReaderSettings settings, EventSink& sink)
      : settings_(std::move(settings)), slot_(slot_of(*settings_.source, settings_.topic)), sink_(sink) {}

  void start(Context& ctx, const Positions& from, const FeedHoles&) override {
    for (const Offset position : from) partitions_.push_back({.position = position, .end = position});
    last_request_ = kReadersMax * ctx.clock().nanoseconds() + settings_.number % kReadersMax;
    view_.start(ctx, settings_.source->nodes, TopicView::kReader - settings_.number);
  }

  bool on_message(Context& ctx, const Envelope& envelope) override {
    if (const auto* fetched = envelope.as<FetchedMessages>()) {
      if (fetched->number % kReadersMax != last_request_ % kReadersMax || !view_.is_of(envelope.from())) return false;
      on_fetched(ctx, *fetched);
      return true;
    }
    const auto* metadata = envelope.as<Metadata>();
    if (metadata == nullptr || !view_.has_requested(envelope.from(), *metadata)) return false;
    on_metadata(ctx, *metadata);
    return true;
  }

  bool on_timer(Context& ctx, TimerId timer) override {
    if (view_.on_timer(ctx, timer)) return true;
    const auto late = std::ranges::find(partitions_, timer, &Partition::timer);
    if (late == partitions_.end()) return false;
    if (late->leader != kNoNode) view_.refresh(ctx);
    fetch(ctx, static_cast<std::size_t>(late - partitions_.begin()));
    return true;
  }

  void on_reset(Context& ctx, NodeId peer) override {
    if (!view_.is_of(peer)) return;
    view_.on_reset(ctx, peer);
    for (Partition& partition : partitions_)
      if (partition.leader == peer) await_metadata(ctx, partition);
  }

  void audit(NodeId self, Audit& audit) const override { audit_fetched(self, audit); }

 private:
  static constexpr Name kFetchLate{"topic-late"};
  static constexpr Duration kTimeout = Duration::seconds(2);
  static constexpr Duration kMetadataAge = Duration::seconds(5);  // bounds the time to discover a new partition
  static constexpr std::int64_t kReadersMax = 4;                  // on one node at one time

  struct Partition {
    Offset position = 0;
    Offset end = 0;
    std::int64_t request = 0;  // the number of the latest fetch
    NodeId leader = kNoNode;   // to which that fetch went; kNoNode: none is in flight
    TimerId timer = {};        // to fetch again
  };

  std::int32_t global(std::size_t n) const { return static_cast<std::int32_t>(n) * slot_.count + slot_.index; }

  void on_metadata(Context& ctx, const Metadata& metadata) {
    // A partition that is added later has only messages that are newer than the reader.
    const Offset first = settings_.starts_at_latest && view_.partitions() == 0 ? FetchMessages::kLatest : 0;
    view_.on_metadata(ctx, metadata);
    while (global(partitions_.size()) < view_.partitions()) partitions_.push_back({.position = first});
    for (std::size_t n = 0; n < partitions_.size(); ++n)
      if (partitions_[n].leader == kNoNode || partitions_[n].leader != view_.leader_of(global(n))) fetch(ctx, n);
  }

  // The view limits the rate of its requests, so a broker that refuses at once causes no busy loop.
  void await_metadata(Context& ctx, Partition& partition) {
    partition.leader = kNoNode;
    view_.refresh(ctx);
  }

  void fetch(Context& ctx, std::size_t n) {
    Partition& partition = partitions_[n];
    partition.leader = view_.leader_of(global(n));
    if (partition.leader == kNoNode) return await_metadata(ctx, partition);
    partition.request = last_request_ += kReadersMax;
    ctx.send(partition.leader, FetchMessages{partition.request, global(n), partition.position, settings_.batch,
                                             Isolation::read_committed});
    ctx.reset_timer(partition.timer, kFetchLate, kTimeout);
  }

  void on_fetched(Context& ctx, const FetchedMessages& fetched) {
    const auto n = static_cast<std::size_t>(fetched.partition / slot_.count);
    if (n >= partitions_.size() || partitions_[n].request != fetched.number) return;
    Partition& partition = partitions_[n];
    if (fetched.status == BrokerStatus::not_leader) return await_metadata(ctx, partition);

    if (partition.position == FetchMessages::kLatest) journal(ctx).subscribed(ctx.self(), static_cast<std::int32_t>(n));
    const Offset from = partition.position == FetchMessages::kLatest ? fetched.next : partition.position;
    const bool is_stuck = settings_.stops_at_deleted && from < fetched.begin;
    // After an unclean election, the log may end before the position.
    partition.end = fetched.next < from ? fetched.end : std::max(partition.end, fetched.end);
    partition.position = is_stuck ? from : fetched.next;
    std::vector<StoredEvent> events;
    std::vector<FeedPlace> places;
    for (const FetchedMessages::Message& message : fetched.messages) {
      events.push_back(message.event);
      places.push_back({message.offset, ctx.wall_clock()});
    }
    const EventBatch batch{.partition = static_cast<std::int32_t>(n),
                           .source = settings_.source->nodes.front(),
                           .from = from,
                           .next = partition.position,
                           .end = partition.end,
                           .first = fetched.begin,
                           .events = std::make_shared<const std::vector<StoredEvent>>(std::move(events)),
                           .places = std::move(places)};
    if (is_stuck) {
      partition.leader = kNoNode;
      ctx.reset_timer(partition.timer, kFetchLate, kTimeout);
    } else {
      fetch(ctx, n);
    }
    sink_.on_events(ctx, batch);
  }

  const ReaderSettings settings_;
  const TopicSlot slot_;
  EventSink& sink_;
  TopicView view_{kTimeout, kMetadataAge};
  std::vector<Partition> partitions_;  // of the topic, from 0
  std::int64_t last_request_ = 0;      // its remainder tells the readers of a node apart
};

}  // namespace

std::unique_ptr<EventReader> make_kafka_reader(const ReaderSettings& settings, EventSink& sink) {
  return std::make_unique<KafkaReader>(settings, sink);
}

}  // namespace orrery::pubsub
