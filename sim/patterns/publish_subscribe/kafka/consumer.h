// A consumer of a topic; the instances of its group share the partitions, and every group has all messages. After
// Kafka's consumer: it polls for a batch, works on one message after the other, and says how far it is.
//
//   outside --join--> joining --generation begins--> consuming --poll--> working --batch done--> consuming
//      ^                 ^                              |                  |
//      |                 +--- the group shares out anew: after its batch --+
//      +--- its batch takes longer than max_poll_interval: it leaves, and comes back when it is done
//
// A poison message or a failed call goes through the FailurePolicy. On a graceful shutdown the consumer finishes the
// current message, commits its offsets and leaves the group.
//
//   commit: before   the position is committed, then the work is done: a crash in between loses messages
//   commit: after    the other way round: a crash in between repeats them
//   commit: with-results   both at once, in a transaction with what the consumer publishes: no crash comes in between
//
// Work on a message ends with an effect, which bears a key of the message and the group: had twice it is one effect too
// many. Where the consumer calls services, or publishes results to another topic, the effects are theirs.
#pragma once

#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/core/node.h"
#include "base/core/parameters.h"
#include "parts/events/event_calls.h"
#include "parts/events/failure_policy.h"
#include "parts/events/topic_writer.h"
#include "parts/pubsub/kafka/broker_messages.h"
#include "parts/pubsub/kafka/producer.h"
#include "parts/pubsub/kafka/topic_view.h"

namespace orrery {

class Consumer : public Node, private EventCallsOwner, private WriterOwner, private pubsub::ProducerOwner {
 public:
  static const Parameters parameters;
  static const std::vector<Field> fields;
  static const std::vector<DomainEvent> events;
  static const std::vector<std::string_view> orders;
  static std::unique_ptr<Node> make(const ParameterValues& values);
  // Empty where the values agree; otherwise what must hold between which.
  static std::string contradiction(const ParameterValues& values);
  static std::string misfit(const GroupSpec& group);

  explicit Consumer(const ParameterValues& values);

  void on_start(Context& ctx) override;
  void on_message(Context& ctx, const Envelope& envelope) override;
  void on_timer(Context& ctx, TimerId timer) override;
  void on_reset(Context& ctx, NodeId peer) override;
  void on_order(Context& ctx, const Order& order) override;
  void on_configure(Context& ctx, std::span<const ConfigurationChange> changes) override {
    calls_.callers().configure(ctx, changes);
  }
  void on_stop(Context& ctx) override;
  bool has_drained() const override { return shutdown_ == Shutdown::left && published_.empty(); }
  bool audit(Context& ctx, Audit& audit) override;

 protected:
  using Offset = pubsub::Offset;
  // The rules that its promises rest on, so that a broken one can be put in their place.
  virtual bool commits_first() const { return commits_before_; }
  virtual std::size_t next_in_batch(std::size_t /*size*/) { return 0; }
  virtual bool commits_with_results() const { return commits_with_results_; }

 private:
  struct Owned {
    Offset position = 0;  // of the next message to be worked on; kLatest: whatever comes next
    Offset fetched = 0;   // of the next message to be fetched
    Offset end = 0;       // of what can be seen, as far as it is known
    std::deque<pubsub::FetchedMessages::Message> messages;  // fetched, and not in a batch
    std::int64_t question = 0;                              // of the fetch that is under way; 0: none
    Instant asked;
    NodeId leader = kNoNode;  // to which that fetch went
    Offset expired = 0;       // the committed offset that expired: the group has read everything before it
  };
  struct Work {
    std::int32_t partition = 0;
    pubsub::FetchedMessages::Message message;
    std::uint64_t ticket = 0;  // of its result
  };
  // Of the first message of the batch.
  enum class Activity : std::uint8_t { idle, working, backing_off, blocked };
  enum class Shutdown : std::uint8_t { none, finishing, committing, left };
  static constexpr std::uint64_t kDeadLetterTicket = 0;

  bool is_busy() const { return activity_ != Activity::idle; }

  // The group: consumer_group.cpp.
  void join(Context& ctx);
  void on_group_timer(Context& ctx);
  void send_heartbeat(Context& ctx);
  void on_metadata(Context& ctx, const pubsub::Metadata& metadata);
  void on_group_answer(Context& ctx, const pubsub::GroupAnswer& answer);
  void on_joined(Context& ctx, NodeId coordinator, const pubsub::JoinedGroup& joined);
  void give_up_partitions(Context& ctx);
  void lose_membership(Context& ctx);
  void commit(Context& ctx);
  void on_committed(Context& ctx, const pubsub::CommittedOffsets& committed);
  bool commits_on_stop() const;
  void return_batch();
  void shut_down(Context& ctx);

  // Messages: consumer.cpp.
  void fetch(Context& ctx, std::int32_t partition);
  void fetch_all(Context& ctx);
  void on_fetched(Context& ctx, const pubsub::FetchedMessages& fetched);
  bool is_initial(std::int32_t partition) const;  // the topic had it from the start
  void poll(Context& ctx);
  void begin_next(Context& ctx);
  void on_worked(Context& ctx);
  void fail(Context& ctx);
  void back_off(Context& ctx, Duration backoff);
  void discard(Context& ctx);
  void on_calls_end(Context& ctx, std::uint64_t ticket, CallsOutcome outcome) override;
  IdempotencyKey effect_of(const StoredEvent& event) const;
  void note(Context& ctx, Name event, const Work& work);

  // Results: consumer_results.cpp.
  void start_writers(Context& ctx);
  void publish_result(Context& ctx, Work work);
  void on_written(Context& ctx, std::uint64_t ticket, Outcome outcome) override;
  void on_published(Context&, std::int64_t, Outcome) override {}  // a transaction ends as a whole
  void on_transaction_ended(Context& ctx, pubsub::TransactionClient::Outcome outcome) override;
  void begin_batch_anew(Context& ctx);
  void show(Context& ctx);

  const ParameterValues values_;
  const bool commits_before_, commits_with_results_, is_cooperative_;
  const Duration commit_every_;
  const pubsub::GroupCoordinator::Settings group_settings_;
  const Duration heartbeat_, poll_interval_max_, request_timeout_;
  const std::int64_t poll_max_;
  const pubsub::Isolation isolation_;
  const double poison_;
  const FailurePolicy failure_policy_;
  EventCalls calls_;
  std::optional<bool> was_working_;  // as last reported
  // Results go through at most one of the first two.
  std::optional<pubsub::Producer> transactional_;
  std::unique_ptr<TopicWriter> results_, dead_letters_;

  TopicSlot topic_;
  pubsub::TopicView view_;
  std::int32_t partitions_known_ = 0;
  NodeId group_ = kNoNode;  // its first node, by which brokers know it
  pubsub::MemberId member_ = 0;
  std::int32_t generation_ = 0;
  enum class Membership : std::uint8_t { outside, joining, member } membership_ = Membership::outside;
  bool must_join_ = true;      // as soon as the batch at hand is done
  bool was_answered_ = false;  // by the coordinator, since the last heartbeat
  bool has_lost_coordinator_ = false;  // the connection to it was reset: it may have forgotten the group
  Shutdown shutdown_ = Shutdown::none;
  std::map<std::int32_t, Owned> owned_;

  std::deque<Work> batch_;      // what was polled and is not done
  Activity activity_ = Activity::idle;
  std::deque<Work> published_;  // whose results are published and do not count yet
  bool has_failed_ = false;     // their transaction: they are to be worked on anew
  FailedAttempts attempts_;     // at the first of the batch
  std::uint64_t last_ticket_ = kDeadLetterTicket;
  Instant polled_;
  std::optional<std::int64_t> committing_;  // the number of the commit that is under way
  std::map<std::int32_t, Offset> to_commit_;
  // Keys with a sequenced dead letter. They are committed with the offsets, so that a partition's next owner has them.
  std::set<std::int64_t> parked_keys_;
  std::vector<std::int64_t> keys_to_commit_;
  Instant commit_sent_;
  Instant committed_;  // the last time
  std::int64_t last_number_ = 0;
  TimerId group_timer_, work_timer_;
};

}  // namespace orrery
