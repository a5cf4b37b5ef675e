// Reads a topic of one partition as a feed is read: one fetch after the other, each from where the last ended.
#pragma once

#include <optional>
#include <span>

#include "patterns/publish_subscribe/kafka/topic_view.h"
#include "services/data/feed.h"

namespace orrery {

class TopicReader {
 public:
  // `max`: messages at a time. `number` tells the two readers of one node apart.
  TopicReader(std::int64_t max, std::int32_t number) : max_(max), number_(number) {}

  void start(Context& ctx, std::span<const NodeId> brokers, std::int64_t position);
  // What comes next, as a feed would say it; nothing where the message is none of its own, or late.
  std::optional<Fetched> on_message(Context& ctx, const Envelope& envelope);
  // A broker that is down gives no answer: the timer asks the next leader.
  bool on_timer(Context& ctx, TimerId timer);

  std::int64_t end() const { return end_; }  // of the topic, as far as it is known

 private:
  static constexpr Duration kPatience = Duration::seconds(2);
  void ask(Context& ctx);

  const std::int64_t max_;
  const std::int32_t number_;
  pubsub::TopicView view_{kPatience};
  std::int64_t position_ = 0, end_ = 0;
  std::int64_t question_ = 0;
  TimerId late_;
};

}  // namespace orrery
