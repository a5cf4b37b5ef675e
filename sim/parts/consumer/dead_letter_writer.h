// Publishes the events that a ConsumerLoop gives up to the topic of the group's link `dead_letters`.
#pragma once

#include <cstdint>
#include <memory>

#include "parts/consumer/consumer_loop.h"
#include "parts/events/topic_writer.h"

namespace orrery {

class DeadLetterWriter final : private WriterOwner {
 public:
  // Null if the group has no such link. The values and the loop outlive the writer.
  static std::unique_ptr<DeadLetterWriter> start(Context& ctx, const ParameterValues& values, ConsumerLoop& loop);

  DeadLetterWriter(Context& ctx, const ParameterValues& values, ConsumerLoop& loop);

  // The loop finishes the event when the topic has it.
  void publish(Context& ctx, ConsumerLoop::Slot slot) { writer_->publish(ctx, loop_.taken(slot).event, slot); }
  // These return false if the message or timer is not this writer's.
  bool on_message(Context& ctx, const Envelope& envelope) { return writer_->on_message(ctx, envelope); }
  bool on_timer(Context& ctx, TimerId timer) { return writer_->on_timer(ctx, timer); }
  void on_reset(Context& ctx, NodeId peer) { writer_->on_reset(ctx, peer); }

 private:
  void on_written(Context& ctx, std::uint64_t ticket, Outcome outcome) override;

  const ParameterValues& values_;
  ConsumerLoop& loop_;
  const std::unique_ptr<TopicWriter> writer_;
};

}  // namespace orrery
