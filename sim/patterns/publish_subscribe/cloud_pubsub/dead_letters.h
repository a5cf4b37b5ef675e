// Sends the messages that a topic has put aside on to a topic of their own, where somebody may subscribe to them. What
// its owner has kept of them over a crash is sent once more, and may then be there twice.
#pragma once

#include <span>
#include <vector>

#include "parts/pubsub/kafka/producer.h"

namespace orrery::pubsub {

class DeadLetters final : private ProducerOwner {
 public:
  explicit DeadLetters(NodeId topic);

  // `unsent`: what unsent() gave before a crash.
  void start(Context& ctx, const std::vector<StoredEvent>& unsent);
  void send(Context& ctx, const StoredEvent& message);
  // What the other topic has not confirmed yet.
  const std::vector<StoredEvent>& unsent() const { return unsent_; }

  // False where it is none of its own.
  bool on_message(Context& ctx, const Envelope& envelope) {
    return envelope.from() == topic_ && producer_.on_message(ctx, envelope);
  }
  bool on_timer(Context& ctx, TimerId timer) { return producer_.on_timer(ctx, timer); }
  void on_reset(Context& ctx, NodeId peer) { producer_.on_reset(ctx, peer); }

 private:
  void on_published(Context& ctx, OperationNumber operation, Outcome outcome) override;

  const NodeId topic_;
  Producer producer_;
  std::vector<StoredEvent> unsent_;
};

}  // namespace orrery::pubsub
