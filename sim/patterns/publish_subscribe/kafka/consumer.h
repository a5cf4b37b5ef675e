// A consumer of a topic; the instances of its group share the partitions, and every group has all messages. After
// Kafka's consumer: it polls for a batch, works on one message after the other, and says how far it is.
//
//   outside --join--> joining --generation begins--> consuming --poll--> working --batch done--> consuming
//      ^                 ^                              |                  |
//      |                 +--- the group shares out anew: after its batch --+
//      +--- its batch takes longer than max_poll_interval: it leaves, and comes back when it is done
//
// A message that it can never do it tries again and again, or puts aside after so many attempts.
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
#include <string>
#include <vector>

#include "core/node.h"
#include "core/parameters.h"
#include "patterns/publish_subscribe/kafka/broker_messages.h"
#include "patterns/publish_subscribe/kafka/producer.h"
#include "patterns/publish_subscribe/kafka/topic_view.h"
#include "services/calls/caller.h"

namespace orrery {

class Consumer : public Node, private CallOwner, private pubsub::ProducerOwner {
 public:
  static const Parameters parameters;
  static const std::vector<Field> fields;
  static const std::vector<DomainEvent> events;
  static const std::vector<std::string_view> orders;
  static std::unique_ptr<Node> make(const ParameterValues& values);
  // Empty where the values agree; otherwise what must hold between which.
  static std::string contradiction(const ParameterValues& values);

  explicit Consumer(const ParameterValues& values);

  void on_start(Context& ctx) override;
  void on_message(Context& ctx, const Envelope& envelope) override;
  void on_timer(Context& ctx, TimerId timer) override;
  void on_reset(Context& ctx, NodeId peer) override;
  void on_order(Context& ctx, const Order& order) override;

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
  };
  struct Work {
    std::int32_t partition = 0;
    pubsub::FetchedMessages::Message message;
  };

  // The group: consumer_group.cpp.
  void join(Context& ctx);
  void on_group_timer(Context& ctx);
  void on_group_answer(Context& ctx, const pubsub::GroupAnswer& answer);
  void on_joined(Context& ctx, NodeId coordinator, const pubsub::JoinedGroup& joined);
  void give_up_partitions(Context& ctx);
  void lose_membership(Context& ctx);
  void commit(Context& ctx);
  void on_committed(Context& ctx, const pubsub::CommittedOffsets& committed);

  // Messages: consumer.cpp.
  void fetch(Context& ctx, std::int32_t partition);
  void fetch_all(Context& ctx);
  void on_fetched(Context& ctx, const pubsub::FetchedMessages& fetched);
  void poll(Context& ctx);
  void begin_next(Context& ctx);
  void on_worked(Context& ctx);
  void fail(Context& ctx);
  void put_aside(Context& ctx);
  void call_next(Context& ctx);
  IdempotencyKey effect_of(const StoredEvent& event) const;
  void finish(Context& ctx);
  void note(Context& ctx, Name event, const Work& work);

  // Results: consumer_results.cpp.
  void publish_result(Context& ctx, const Work& work);
  void on_published(Context& ctx, OperationNumber operation, Outcome outcome) override;
  void on_transaction_ended(Context& ctx, pubsub::TransactionClient::Outcome outcome) override;
  void begin_batch_anew(Context& ctx);
  void on_call_end(Context& ctx, std::uint64_t ticket, const CallEnd& end) override;
  void show(Context& ctx);

  const ParameterValues values_;
  const Distribution service_time_;
  const bool commits_before_, commits_with_results_, is_cooperative_;
  const Duration commit_every_;
  const pubsub::GroupCoordinator::Settings group_settings_;
  const Duration heartbeat_, poll_interval_max_, request_timeout_;
  const std::int64_t poll_max_;
  const pubsub::Isolation isolation_;
  const double poison_;
  const RetryPolicy retry_;  // of what it cannot do
  std::vector<std::unique_ptr<Caller>> callers_;
  std::optional<pubsub::Producer> producer_;  // of results
  std::optional<pubsub::Producer> dead_letters_;

  pubsub::TopicView view_;
  std::int32_t partitions_known_ = 0;
  NodeId group_ = kNoNode;  // its first node, by which brokers know it
  pubsub::MemberId member_ = 0;
  std::int32_t generation_ = 0;
  enum class Membership : std::uint8_t { outside, joining, member } membership_ = Membership::outside;
  bool must_join_ = true;      // as soon as the batch at hand is done
  bool was_answered_ = false;  // by the coordinator, since the last heartbeat
  std::map<std::int32_t, Owned> owned_;

  std::deque<Work> batch_;      // what was polled and is not done
  bool is_working_ = false;     // on the first of it
  std::deque<Work> published_;  // whose results are published and do not count yet
  bool has_failed_ = false;     // their transaction: they are to be worked on anew
  std::size_t calls_begun_ = 0;
  std::int64_t attempts_ = 0;  // at the first of the batch, that failed
  Backoff backoff_;            // between them
  bool is_pausing_ = false;
  Instant polled_;
  std::optional<std::int64_t> committing_;  // the number of the commit that is under way
  std::map<std::int32_t, Offset> to_commit_;
  Instant committed_;  // the last time
  std::int64_t last_number_ = 0;
  TimerId group_timer_, work_timer_;
};

}  // namespace orrery
