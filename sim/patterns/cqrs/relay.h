// A relay publishes the changes of a source to a topic, so that the source need not know its consumers.
//
//   reads: outbox    polls the stores for unsent rows, publishes them and marks them as sent
//   reads: capture   follows the source's log, as Debezium does, and saves its position on its own disk
//
//   read --processing time--> published --acknowledged--> relayed
//
// Delivery is at least once: a crash causes duplicates, and a loss only where the log is gone. Changes of one key stay
// in order, unless several relays share the work by message. With an election only the leader relays, and it also saves
// its position in the coordinator.
#pragma once

#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "base/core/parameters.h"
#include "parts/election/leader_task.h"
#include "parts/events/event_reader.h"
#include "parts/events/topic_writer.h"
#include "patterns/cqrs/outbox_poller.h"

namespace orrery {

class Relay : public LeaderTask, private EventSink, private WriterOwner {
 public:
  static const Parameters& parameters();
  static const std::vector<DomainEvent> events;
  static std::unique_ptr<Node> make(const ParameterValues& values) { return std::make_unique<Relay>(values); }
  // Empty where the values agree; otherwise what must hold between which.
  static std::string contradiction(const ParameterValues& values);
  static std::string misfit(const GroupSpec& group);

  explicit Relay(const ParameterValues& values);

  void on_start(Context& ctx) override;
  void on_restart(Context& ctx) override;
  void on_message(Context& ctx, const Envelope& envelope) override;
  void on_timer(Context& ctx, TimerId timer) override;
  void on_synced(Context& ctx, SyncId sync) override;
  void on_reset(Context& ctx, NodeId peer) override;
  void on_stop(Context& ctx) override;
  void on_leadership_changed(Context& ctx) override;
  bool has_drained() const override { return open_.empty() && saving_.empty(); }
  bool audit(Context& ctx, Audit& audit) override;

 protected:
  // How often a change is published. Tests override it to drop (0) or duplicate (2) changes.
  virtual int copies_of(Context&, const StoredEvent&) { return 1; }

 private:
  struct Change {
    std::size_t partition = 0;
    NodeId source = kNoNode;
    std::int64_t position = 0;
    StoredEvent event = {};
    bool is_written = false;
    // Where reading resumes once this and all earlier entries are written. An outbox sets it only at a batch's end.
    std::optional<std::int64_t> next = {};
    Instant expires = {};  // once it is published: the end of its delivery timeout
  };
  struct Saving {
    SyncId sync;
    Positions positions;
  };

  void on_events(Context& ctx, const EventBatch& batch) override;
  void on_written(Context& ctx, std::uint64_t ticket, Outcome outcome) override;
  void on_unsent(Context& ctx, NodeId from, const Unsent& unsent);

  void start_reading(Context& ctx);
  void on_gap(Context& ctx, const EventBatch& batch);
  // The nodes that hold the log of a partition.
  std::span<const NodeId> replicas_of(std::size_t partition) const;
  void take(Context& ctx, const Change& change);
  void end_batch(std::size_t partition, std::int64_t next);
  bool collect(Context& ctx);
  void publish_next(Context& ctx);
  void start_writer(Context& ctx);
  void on_delivery_due(Context& ctx);
  void republish(Context& ctx);
  void end_handler(Context& ctx);
  void save_positions(Context& ctx);
  void confirm(Context& ctx);

  const ParameterValues values_;
  const Distribution time_;
  const Duration delivery_timeout_, batch_wait_;
  std::shared_ptr<const GroupSpec> source_;
  KeyShare keys_;
  bool carries_messages_ = false;        // from publishers, which only their operation identifies
  std::unique_ptr<EventReader> reader_;  // either this
  std::optional<OutboxPoller> outbox_;   // or this
  std::unique_ptr<TopicWriter> writer_;
  bool has_write_failed_ = false;

  std::deque<Change> open_;         // in reading order, from the oldest that is not written
  std::uint64_t first_ticket_ = 0;  // of the front of open_; the others follow
  std::size_t published_ = 0;       // entries of open_ that the writer has been given
  std::uint64_t batch_end_ = 0;     // the first ticket that still waits for its batch
  Instant collects_since_;
  Positions relayed_;               // everything before these is in the topic
  Positions saved_;
  Positions read_;  // where the reader stands
  bool has_restarted_ = false;
  std::deque<Saving> saving_;
  TimerId working_;
  TimerId batch_due_;
  TimerId delivery_due_;
  TimerId save_due_;
  TimerId confirm_due_;
};

}  // namespace orrery
