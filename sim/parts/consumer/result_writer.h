// Publishes a consumer's results to the topic under `publishes_to`, and retries until the topic has each of them.
//
// A producer that gives up on a message goes on with later ones, which would overtake it. So after a failure, or after
// the setting `delivery_timeout`, the producer is replaced, and all unwritten results are published again in order.
#pragma once

#include <cstdint>
#include <deque>
#include <memory>

#include "parts/events/topic_writer.h"

namespace orrery {

// A started writer for the group's link of this type, which must have a target.
std::unique_ptr<TopicWriter> start_writer(Context& ctx, const ParameterValues& values, LinkType type,
                                          WriterOwner& owner);

class ResultWriter final : private WriterOwner {
 public:
  class Owner {
   public:
    // Once for each result. It must not publish before it returns.
    virtual void on_result_written(Context& ctx, std::uint64_t ticket) = 0;

   protected:
    ~Owner() = default;
  };

  ResultWriter(Context& ctx, ParameterValues values, Owner& owner);

  void publish(Context& ctx, const StoredEvent& message, std::uint64_t ticket);
  // These return false if the message or timer is not this writer's.
  bool on_message(Context& ctx, const Envelope& envelope) { return writer_ && writer_->on_message(ctx, envelope); }
  bool on_timer(Context& ctx, TimerId timer);
  void on_reset(Context& ctx, NodeId peer);
  // At the end of each handler of the node.
  void settle(Context& ctx);

 private:
  struct Entry {
    StoredEvent message;
    std::uint64_t ticket = 0;
    Instant expires = {};
    bool is_written = false, is_reported = false;
  };

  void on_written(Context& ctx, std::uint64_t number, Outcome outcome) override;
  void send(Context& ctx, std::size_t at);
  void give_up_if_late(Context& ctx);
  void republish(Context& ctx);

  ParameterValues values_;
  Owner& owner_;
  Duration delivery_timeout_ = Duration::max();
  std::unique_ptr<TopicWriter> writer_;  // null between a failure and its replacement
  std::deque<Entry> open_;               // from the oldest that is not written
  std::uint64_t first_ = 0;              // the number of the front of open_
  bool has_failed_ = false;
  TimerId delivery_due_, replacement_due_;
};

}  // namespace orrery
