// Requests that publish a message, with the durability of acks=all. The partition leader handles them; other brokers
// redirect.
#include <algorithm>

#include "parts/calls/reasons.h"
#include "parts/pubsub/kafka/partitioner.h"
#include "parts/pubsub/publishing.h"
#include "patterns/publish_subscribe/kafka/broker.h"

namespace orrery {

using namespace pubsub;

void Broker::on_request(Context& ctx, NodeId caller, const ServiceCall& call) {
  const auto topic =
      call.operation.topic == kNoName ? topics_.begin() : std::ranges::find(topics_, call.operation.topic);
  const std::optional<MessageBatch> batch = batch_of(call, deduplicates_);
  if (!batch || topic == topics_.end()) return server_.respond(ctx, caller, refuse(ctx, caller, call));
  const std::int32_t n = partition_for(*batch, static_cast<std::int32_t>(topic - topics_.begin()));
  const Leadership& leadership = partition(n).replica.leadership();
  if (!leads(n) && leadership.leader != kNobody) {
    const Redirect leader{brokers_[static_cast<std::size_t>(leadership.leader)], leadership.epoch, false};
    return server_.respond(ctx, caller, {call.from, Result(AnswerStatus::redirected, 0, 0, leader)});
  }
  if (!leads(n) || leadership.in_sync.size() < cluster_.in_sync_min) {
    spans::blame(ctx, call.from, leads(n) ? spans::kTooFewInSync : spans::kNotLeading);
    return server_.respond(ctx, caller, {call.from, AnswerStatus::rejected});
  }
  const Offset offset = append(ctx, n, *batch, caller).first;
  await(ctx, n, offset + 1, [this, caller, to = call.from, batch, n, offset](Context& later, bool is_committed) {
    if (!is_committed) spans::blame(later, to, leads(n) ? spans::kTooFewInSync : spans::kNotLeading);
    server_.respond(later, caller,
                    is_committed ? confirm(later, *batch, partition(n).replica.log().message_at(offset), to)
                                 : ServiceAnswer{.to = to, .result = AnswerStatus::failed, .has_effect = true});
  });
}

// A retry belongs to the partition of its first attempt, even if partitions were added since.
std::int32_t Broker::partition_for(const MessageBatch& batch, std::int32_t topic) {
  const std::int32_t topics = cluster_.topics;
  if (partitions() > cluster_.partitions)
    for (std::int32_t n = topic; n < partitions(); n += topics)
      if (batch.request && partition(n).replica.log().has_request(*batch.request)) return n;
  return partition_of(batch.messages->front().key, partitions() / topics) * topics + topic;
}

}  // namespace orrery
