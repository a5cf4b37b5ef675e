// The inbox of a member of a Kafka consumer group. The members share the partitions, and every group has all messages.
// It polls for a batch, gives out one message after the other, and commits their offsets.
//
//   outside --join--> joining --generation begins--> consuming --poll--> working --batch done--> consuming
//      ^                 ^                              |                  |
//      |                 +--- the group shares out anew: after its batch --+
//      +--- its batch takes longer than max_poll_interval: it leaves, and comes back when it is done
//
// On a graceful shutdown the consumer finishes the current message, commits its offsets and leaves the group.
//
//   commit: before   the position is committed, then the work is done: a crash in between loses messages
//   commit: after    the other way round: a crash in between repeats them
//   commit: with-results   both at once, in a transaction with what the consumer publishes: no crash comes in between
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "parts/consumer/inbox.h"
#include "parts/events/consumer_events.h"
#include "parts/pubsub/kafka/broker_messages.h"
#include "parts/pubsub/kafka/producer.h"
#include "parts/pubsub/kafka/topic_view.h"

namespace orrery {

class GroupInbox : public Inbox, private pubsub::ProducerOwner {
 public:
  explicit GroupInbox(const ParameterValues& values);

  void start(Context& ctx, const Positions& handed_down) override;
  void leave(Context& ctx) override;
  void on_message(Context& ctx, const Envelope& envelope) override;
  void on_timer(Context& ctx, TimerId timer) override;
  void on_reset(Context& ctx, NodeId peer) override;
  void on_stop(Context& ctx) override;
  std::optional<Taken> take(Context& ctx) override;
  void on_pending(Context& ctx, Receipt receipt) override;
  void finish(Context& ctx, Receipt receipt, const StoredEvent& event, Verdict verdict) override;
  void settle(Context& ctx) override;
  Custody custody() const override {
    return {.keeps_dead_letters = keeps_dead_letters_, .is_transactional = commits_with_results()};
  }
  bool is_closing(const Context&) const override { return shutdown_ != Shutdown::none && !commits_first(); }
  bool has_drained() const override { return shutdown_ == Shutdown::left && published_.empty(); }
  void audit(Context& ctx, Audit& audit) const override;

 protected:
  using Offset = pubsub::Offset;
  // The rules that its promises rest on, so that a broken one can be put in their place.
  virtual bool commits_first() const { return commits_before_; }
  virtual std::size_t next_in_batch(std::size_t /*size*/) { return 0; }
  virtual bool commits_with_results() const { return commits_with_results_; }

 private:
  static constexpr Name kGroupHeartbeat{"group-heartbeat"};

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
    Receipt receipt = 0;
  };
  // Of the first message of the batch.
  enum class Activity : std::uint8_t { idle, offered, taken, blocked };
  enum class Shutdown : std::uint8_t { none, finishing, committing, left };

  bool is_busy() const { return activity_ != Activity::idle; }

  // The group: group_membership.cpp.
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
  void leave_group(Context& ctx, bool tells_coordinator);

  // Messages: group_inbox.cpp.
  void fetch(Context& ctx, std::int32_t partition);
  void fetch_all(Context& ctx);
  void on_fetched(Context& ctx, const pubsub::FetchedMessages& fetched);
  bool is_initial(std::int32_t partition) const;  // the topic had it from the start
  void poll(Context& ctx);
  void begin_next(Context& ctx);
  void abandon_batch(Context& ctx);
  Work pop_batch();
  void on_result(Context& ctx, Receipt receipt);
  IdempotencyKey effect_of(const StoredEvent& event) const;
  Taken taken_of(const Work& work) const;

  // Transactions: group_transactions.cpp.
  void start_transactions(Context& ctx);
  void publish_in_transaction(Context& ctx, const Work& work);
  void on_published(Context&, std::int64_t, Outcome) override {}  // a transaction ends as a whole
  void on_transaction_ended(Context& ctx, pubsub::TransactionClient::Outcome outcome) override;
  void begin_batch_anew(Context& ctx);

  const ParameterValues values_;
  const bool keeps_dead_letters_ = values_.has("dead_letters_to");
  const bool commits_before_, commits_with_results_, is_cooperative_;
  const Duration commit_every_;
  const pubsub::GroupCoordinator::Settings group_settings_;
  const Duration heartbeat_, poll_interval_max_, request_timeout_;
  const std::int64_t batch_max_;
  const pubsub::Isolation isolation_;
  const FailurePolicy failure_policy_;
  std::optional<pubsub::Producer> transactional_;

  TopicSlot topic_;
  pubsub::TopicView view_;
  std::int32_t partitions_known_ = 0;
  NodeId group_ = kNoNode;  // its first node, by which brokers know it
  pubsub::MemberId member_ = 0;
  std::int32_t generation_ = 0;
  enum class Membership : std::uint8_t { outside, joining, member } membership_ = Membership::outside;
  bool must_join_ = true;              // as soon as the batch at hand is done
  bool was_answered_ = false;          // by the coordinator, since the last heartbeat
  bool has_lost_coordinator_ = false;  // the connection to it was reset: it may have forgotten the group
  Shutdown shutdown_ = Shutdown::none;
  std::map<std::int32_t, Owned> owned_;

  std::deque<Work> batch_;  // what was polled and is not done
  Activity activity_ = Activity::idle;
  std::deque<Work> published_;  // whose results are published and do not count yet
  bool has_failed_ = false;     // their transaction: they are to be worked on anew
  Receipt last_receipt_ = 0;
  Instant polled_;
  std::optional<std::int64_t> committing_;  // the number of the commit that is under way
  std::map<std::int32_t, Offset> to_commit_;
  // Keys with a sequenced dead letter. They are committed with the offsets, so that a partition's next owner has them.
  std::set<std::int64_t> parked_keys_;
  std::vector<std::int64_t> keys_to_commit_;
  Instant commit_sent_;
  Instant committed_;  // the last time
  std::int64_t last_number_ = 0;
  TimerId group_timer_;
};

}  // namespace orrery
