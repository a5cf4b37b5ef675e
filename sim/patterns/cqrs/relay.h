// A relay: it passes the changes of a store on to a topic, so that the store knows nobody who reads them.
//
//   reads: outbox    takes what the store has marked as unsent, publishes it, marks it as sent
//   reads: capture   follows the store's log, as Debezium does: the position is on the relay's own disk, and what it
//                    needs no more the store may delete
//
//   taken --its time--> published --the topic has it--> relayed
//
// A change may be published twice, after a crash in between, and is never left out. Where several relays share the
// work by message and not by entity, a later change may overtake an earlier one.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "core/node.h"
#include "core/parameters.h"
#include "patterns/publish_subscribe/kafka/producer.h"
#include "services/data/feed.h"
#include "services/data/outbox.h"

namespace orrery {

class Relay final : public Node, private pubsub::ProducerOwner {
 public:
  static const Parameters& parameters();
  static const std::vector<DomainEvent> events;
  static std::unique_ptr<Node> make(const ParameterValues& values) { return std::make_unique<Relay>(values); }
  // Empty where the values agree; otherwise what must hold between which.
  static std::string contradiction(const ParameterValues& values);

  explicit Relay(const ParameterValues& values);

  void on_start(Context& ctx) override;
  void on_message(Context& ctx, const Envelope& envelope) override;
  void on_timer(Context& ctx, TimerId timer) override;
  void on_synced(Context& ctx, SyncId sync) override;
  void on_reset(Context& ctx, NodeId peer) override;

 private:
  struct Change {
    std::int64_t position = 0;
    StoredEvent event;
  };

  void on_unsent(Context& ctx, const Unsent& unsent);
  void on_fetched(Context& ctx, NodeId from, const Fetched& fetched);
  void take(Context& ctx, std::int64_t position, const StoredEvent& event);
  void take_up(Context& ctx);
  void on_published(Context& ctx, OperationNumber operation, Outcome outcome) override;
  void ask_for_unsent(Context& ctx);
  void end_batch(Context& ctx);
  void save_position(Context& ctx);
  void confirm(Context& ctx);
  // Everything before it is in the topic.
  std::int64_t relayed_to() const { return open_.empty() ? reader_.position() : open_.begin()->first; }

  const ParameterValues values_;
  const bool captures_, confirms_what_is_saved_;
  KeyShare keys_;  // whose changes it passes on
  NodeId store_ = kNoNode;
  pubsub::Producer producer_;
  FeedReader reader_;  // of a capture

  std::deque<Change> waiting_;
  std::map<std::int64_t, StoredEvent> open_;                             // by position: taken, and not in the topic
  std::map<OperationNumber, std::deque<std::int64_t>> being_published_;  // positions
  std::vector<std::int64_t> batch_;                                      // taken from an outbox, and not marked yet
  bool is_asking_ = false;                                               // for the next
  Instant asked_;
  std::int64_t saved_ = 0;
  struct Saving {
    SyncId sync;
    std::int64_t position;
  };
  std::deque<Saving> saving_;
  TimerId working_, polling_, save_due_, confirm_due_;
};

}  // namespace orrery
