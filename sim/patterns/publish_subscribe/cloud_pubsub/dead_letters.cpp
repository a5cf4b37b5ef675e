#include "patterns/publish_subscribe/cloud_pubsub/dead_letters.h"

#include <algorithm>

#include "parts/pubsub/handout_events.h"

namespace orrery::pubsub {

namespace {

// It tries for as long as it lives.
ParameterValues patient() { return {Parameters(Producer::parameters()), {{"delivery_timeout", "24h"}}}; }

}  // namespace

DeadLetters::DeadLetters(NodeId topic) : topic_(topic), producer_(patient(), Duration::max(), *this) {}

void DeadLetters::start(Context& ctx, const std::vector<StoredEvent>& unsent) {
  producer_.start(ctx, {&topic_, 1});
  for (const StoredEvent& message : unsent) send(ctx, message);
}

void DeadLetters::send(Context& ctx, const StoredEvent& message) {
  unsent_.push_back(message);
  producer_.publish(ctx, message);
}

void DeadLetters::on_published(Context& ctx, OperationNumber operation, Outcome outcome) {
  if (outcome != Outcome::ok) return;
  const auto sent = std::find_if(unsent_.begin(), unsent_.end(),
                                 [&](const StoredEvent& one) { return one.origin.operation == operation; });
  ctx.record(kDeadLetterKept, {.topic = topic_, .operation = operation, .client = sent->origin.client});
  unsent_.erase(sent);
}

}  // namespace orrery::pubsub
