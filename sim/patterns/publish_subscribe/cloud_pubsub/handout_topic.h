// A topic that hands its messages out, after Google Cloud Pub/Sub: each subscription has every message, its subscribers
// share them, and each answers what became of its message (services/data/delivery.h). Publishers speak to it as to a
// broker with one partition.
//
//   published --on disk--> kept, and acknowledged to the publisher --> offered to every subscription
//
// A subscription with exactly-once delivery has its acknowledgements on the disk before they are confirmed. Of others a
// crash loses the latest, and their messages come again.
//
// With a limit to its memory it is as RabbitMQ: while too much waits, nothing is read from connections on which
// somebody publishes, whatever else comes on them.
//
// Deviation: one node stands for the service, which keeps messages in several zones. Messages are kept for ever, so
// that a subscription can go back to any of them.
#pragma once

#include <algorithm>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "core/node.h"
#include "core/parameters.h"
#include "patterns/publish_subscribe/cloud_pubsub/dead_letters.h"
#include "patterns/publish_subscribe/cloud_pubsub/handout_messages.h"
#include "patterns/publish_subscribe/kafka/broker_messages.h"
#include "patterns/publish_subscribe/kafka/partition_log.h"
#include "services/server/server.h"

namespace orrery {

class HandoutTopic : public Node {
 public:
  static const Parameters parameters;
  static const std::vector<Field> fields;
  static const std::vector<DomainEvent> events;
  static std::unique_ptr<Node> make(const ParameterValues& values);

  explicit HandoutTopic(const ParameterValues& values);

  void on_start(Context& ctx) override;
  void on_restart(Context& ctx) override;
  void on_message(Context& ctx, const Envelope& envelope) override;
  void on_timer(Context& ctx, TimerId timer) override;
  void on_synced(Context& ctx, SyncId sync) override;
  void on_reset(Context& ctx, NodeId peer) override;
  void on_stop(Context& ctx) override { keep(ctx); }
  bool has_drained() const override { return unsynced_.empty() && server_.is_idle(); }

 protected:
  // The rules that its promises rest on, so that a broken one can be put in their place.
  virtual std::int64_t capacity_of(const pubsub::Subscribe& subscribe) const { return subscribe.outstanding_max; }
  virtual bool forgets(Context&, NodeId /*subscriber*/, const pubsub::Acknowledge&) { return false; }
  virtual bool passes_by(pubsub::Offset) const { return false; }
  virtual std::int64_t ordering_key(const StoredEvent& message) const { return message.key; }
  void tell_acknowledged(Context& ctx, NodeId subscriber, const pubsub::Acknowledge& acknowledge) const;

 private:
  struct Settings {
    DeliveryRules rules;
    Duration retention;
    NodeId dead_letters_to = kNoNode;
    bool is_pushed = false;
    std::shared_ptr<const pubsub::SubscriptionFilter> filter = {};
  };
  struct Subscription {
    Subscription(const Settings& its_settings, pubsub::Offset from, Instant now)
        : delivery(its_settings.rules, now.nanoseconds()), settings(its_settings), begin(from) {}
    // Everything before it is done, put aside, dropped or filtered out.
    pubsub::Offset settled_to() const {
      return std::max({begin, delivery.settled_to(), delivery.backlog() == 0 ? filtered_to : 0});
    }
    Delivery delivery;
    Settings settings;
    pubsub::Offset begin;
    pubsub::Offset filtered_to = 0;             // behind the last message that did not match the filter
    std::map<NodeId, std::int64_t> capacities;  // of its subscribers
    // As dues_ and backlogs_ have it.
    Instant due = Instant::max();
    std::int64_t backlog = 0;
  };
  struct Message {
    StoredEvent event;
    Instant published;
    NodeId producer = kNoNode;
  };
  // What waits for the disk: a batch that somebody has published, an acknowledgement, or a seek.
  struct Unsynced {
    NodeId to = kNoNode;  // who is told; nobody of a seek
    std::int64_t number = 0;
    pubsub::Offset first = 0, end = 0;
    std::optional<Delivery::Receipt> receipt;
    bool is_void = false;  // a seek has undone the acknowledgement
    std::optional<std::pair<ReturnAddress, pubsub::MessageBatch>> request = {};  // that published the batch
  };
  // What a subscription is made of again after a crash.
  struct Kept {
    Settings settings;
    std::int64_t from = 0;
  };
  using KeptSubscriptions = std::map<NodeId, Kept>;
  using NewSubscription = std::pair<NodeId, Kept>;                     // since all were kept last
  using KeptDeadLetters = std::map<NodeId, std::vector<StoredEvent>>;  // by the topic that they go to
  struct KeptAcknowledgement {
    NodeId group = kNoNode;
    std::optional<pubsub::Offset> offset;  // none: a seek has undone all before
  };

  // What came on a connection; while the alarm lasts it is read later where somebody publishes on that.
  using Reading = std::function<void(Context& ctx)>;
  void read(Context& ctx, bool is_publishers, Reading reading);
  void watch_memory(Context& ctx, std::int64_t backlog);
  void on_produce(Context& ctx, NodeId publisher, const pubsub::Produce& produce);
  void on_request(Context& ctx, NodeId caller, const ServiceCall& call);
  pubsub::PartitionLog::Appended append(Context& ctx, const pubsub::MessageBatch& batch);
  void on_subscribe(Context& ctx, NodeId subscriber, const pubsub::Subscribe& subscribe);
  void on_acknowledge(Context& ctx, NodeId subscriber, const pubsub::Acknowledge& acknowledge);
  void on_seek(Context& ctx, NodeId subscriber, const pubsub::Seek& seek);
  // What became of a hand-out; what it says of a subscriber to which messages are pushed.
  void settle(Context& ctx, Subscription& subscription, const Delivery::Handout& handout, Delivery::Fate fate,
              bool was_silent);
  void offer(Context& ctx, NodeId group, Subscription& subscription, pubsub::Offset from,
             const std::set<pubsub::Offset>& acknowledged = {});
  // True if the message does not match the subscription's filter, which it records.
  bool filters_out(Context& ctx, NodeId group, Subscription& subscription, pubsub::Offset offset) const;
  void hand_out(Context& ctx, Subscription& subscription);
  void drop_old(Context& ctx, NodeId group, Subscription& subscription);
  Instant due_of(Context& ctx, const Subscription& subscription) const;
  void tell(Context& ctx, const Delivery::Handout& handout, Delivery::Fate fate, bool was_silent) const;
  const Message& message_at(pubsub::Offset offset) const { return messages_[static_cast<std::size_t>(offset)]; }
  void add(const pubsub::MessageBatch& batch, NodeId producer);
  void keep(Context& ctx);
  pubsub::DeadLetters& dead_letters_to(Context& ctx, NodeId topic);
  // Something has happened to the subscription: the end of the handler sees to it, and to no other.
  void touch(NodeId group) { touched_.insert(group); }
  void end_handler(Context& ctx);
  std::int64_t longest_backlog();

  const std::int64_t memory_;  // messages; 0: no limit
  Server server_;
  pubsub::PartitionLog log_;
  std::vector<Message> messages_;                 // by offset, those on the disk
  std::vector<Unsynced> unsynced_;                // in the order in which they came
  std::size_t syncing_ = 0;                       // the first of them: those that the sync under way covers
  std::map<NodeId, Subscription> subscriptions_;  // by the first node of the group
  std::set<NodeId> touched_;
  std::set<std::pair<Instant, NodeId>> dues_;           // of the subscriptions that wait for a time
  std::multiset<std::int64_t> backlogs_;                // of all
  std::map<NodeId, pubsub::DeadLetters> dead_letters_;  // by the topic that they go to
  TimerId due_timer_;

  bool has_alarm_ = false;
  std::deque<Reading> unread_;
};

}  // namespace orrery
