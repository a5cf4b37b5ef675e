// A topic with per-message acknowledgements, after Google Cloud Pub/Sub. Each subscription receives every message, and
// its subscribers share them (parts/data/delivery.h). Publishers treat it as a broker with one partition.
//
//   published --synced to disk--> acknowledged to the publisher --> offered to every subscription
//
// With exactly-once delivery, an acknowledgement is synced before it is confirmed. Otherwise a crash loses the latest
// acknowledgements, and their messages are redelivered.
//
// With a memory limit it behaves like RabbitMQ: during the alarm it reads nothing from publishers' connections,
// including acknowledgements that share them.
//
// Deviation: one node stands for the replicated service, so its crash also ends all leases.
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

#include "base/core/node.h"
#include "base/core/parameters.h"
#include "parts/kit/system_graph.h"
#include "parts/pubsub/handout_events.h"
#include "parts/pubsub/handout_messages.h"
#include "parts/pubsub/kafka/broker_messages.h"
#include "parts/pubsub/kafka/partition_log.h"
#include "parts/server/server.h"
#include "patterns/publish_subscribe/cloud_pubsub/dead_letters.h"
#include "patterns/publish_subscribe/cloud_pubsub/push_endpoint.h"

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
  void on_stop(Context& ctx) override {
    if (saves_on_stop_) keep(ctx);
  }
  bool has_drained() const override { return unsynced_.empty() && server_.is_idle(); }
  bool audit(Context& ctx, Audit& audit) override;
  void report_lag(LagSurvey& survey) override;

 protected:
  // Tests override these rules to plant bugs.
  virtual std::int64_t capacity_of(const pubsub::Subscribe& subscribe) const { return subscribe.outstanding_max; }
  virtual bool forgets(Context&, NodeId /*subscriber*/, const pubsub::Acknowledge&) { return false; }
  virtual bool passes_by(pubsub::Offset) const { return false; }
  virtual std::int64_t ordering_key(const StoredEvent& message) const { return message.key; }
  void tell_acknowledged(Context& ctx, NodeId subscriber, const pubsub::Acknowledge& acknowledge) const;

 private:
  struct Settings {
    DeliveryRules rules;
    Duration retention;
    bool retains_acked = true;
    NodeId dead_letters_to = kNoNode;
    bool is_pushed = false;
    std::shared_ptr<const pubsub::SubscriptionFilter> filter = {};
  };
  struct Subscription {
    Subscription(const Settings& its_settings, pubsub::Offset from, Instant now)
        : delivery(its_settings.rules, now.nanoseconds()), settings(its_settings), begin(from) {}
    // Every earlier message is acknowledged, dead-lettered, expired or filtered out.
    pubsub::Offset settled_to() const {
      return std::max({begin, delivery.settled_to(), delivery.backlog() == 0 ? filtered_to : 0});
    }
    Delivery delivery;
    Settings settings;
    pubsub::Offset begin;
    pubsub::Offset filtered_to = 0;             // after the last message that did not match the filter
    std::map<NodeId, std::int64_t> capacities;  // of its subscribers
    pubsub::Offset expired_to = 0;              // after the last message whose retention has ended
    pubsub::PushEndpoint endpoint;
    pubsub::PushBackoff backoff;
    std::optional<std::size_t> seek_entry;  // as in Kept
    std::map<std::int64_t, pubsub::Offset> first_parked;
    // Its entries in dues_ and backlogs_.
    Instant due = Instant::max();
    std::int64_t backlog = 0;
  };
  struct Message {
    const StoredEvent& event;  // in log_
    Instant published;
    NodeId producer = kNoNode;
  };
  // A published batch, an acknowledgement or a seek that waits for a sync.
  struct Unsynced {
    NodeId to = kNoNode;  // receives the response; kNoNode for a seek
    std::int64_t number = 0;
    pubsub::Offset first = 0, end = 0;
    std::optional<Delivery::Receipt> receipt;
    bool is_void = false;  // a seek has undone the acknowledgement
    std::optional<std::pair<ReturnAddress, pubsub::MessageBatch>> request = {};  // that published the batch
  };
  // The durable state of a subscription.
  struct Kept {
    Settings settings;
    std::int64_t from = 0;
    // The latest seek in the log of acknowledgements. It counts only once this refers to it, which makes it atomic.
    std::optional<std::size_t> seek_entry = {};
    std::map<std::int64_t, pubsub::Offset> first_parked = {};  // by key; only with sequenced dead letters
  };
  using KeptSubscriptions = std::map<NodeId, Kept>;
  using NewSubscription = std::pair<NodeId, Kept>;                     // created since the last keep()
  using KeptDeadLetters = std::map<NodeId, std::vector<StoredEvent>>;  // by the topic that they go to
  struct KeptAcknowledgement {
    NodeId group = kNoNode;
    std::optional<pubsub::Offset> offset;  // none: a seek has undone all earlier ones
  };

  // Handles an incoming message. On a publisher's connection, it is deferred until the memory alarm ends.
  using Reading = std::function<void(Context& ctx)>;
  void read(Context& ctx, bool is_publishers, Reading reading);
  void watch_memory(Context& ctx, std::int64_t backlog);
  void on_produce(Context& ctx, NodeId publisher, const pubsub::Produce& produce);
  void on_request(Context& ctx, NodeId caller, const ServiceCall& call);
  pubsub::PartitionLog::Appended append(Context& ctx, const pubsub::MessageBatch& batch);
  // Sets up what does not wait for a subscriber: subscriptions that exist from the start, and push endpoints.
  void provision(Context& ctx);
  Subscription& find_or_create(Context& ctx, const pubsub::Subscribe& subscribe);
  void on_subscribe(Context& ctx, NodeId subscriber, const pubsub::Subscribe& subscribe);
  void on_acknowledge(Context& ctx, NodeId subscriber, const pubsub::Acknowledge& acknowledge);
  void on_seek(Context& ctx, NodeId subscriber, const pubsub::Seek& seek);
  // Records the outcome of a delivery, and forwards a dead letter.
  void settle(Context& ctx, Subscription& subscription, const Delivery::Handout& handout, Delivery::Fate fate,
              pubsub::TakeBack reason);
  // Fails every delivery that the subscriber has not answered.
  void take_back(Context& ctx, Subscription& subscription, NodeId subscriber, pubsub::TakeBack reason);
  static void set_serving(Subscription& subscription, NodeId instance, bool is_serving);
  static void update_push_capacity(Subscription& subscription, NodeId instance);
  // For a push subscription. Returns false if no instance is listed.
  bool follow_endpoints(const Context& ctx, Subscription& subscription) const;
  static void pace_pushes(Context& ctx, Subscription& subscription, NodeId subscriber, bool has_failed);
  void offer(Context& ctx, NodeId group, Subscription& subscription, pubsub::Offset from,
             const std::set<pubsub::Offset>& acknowledged = {});
  // True if the message does not match the subscription's filter, which it records.
  bool filters_out(Context& ctx, NodeId group, Subscription& subscription, pubsub::Offset offset) const;
  void hand_out(Context& ctx, Subscription& subscription);
  void drop_old(Context& ctx, NodeId group, Subscription& subscription);
  // The offset of the first message published at or after `time`.
  pubsub::Offset first_since(Instant time) const;
  Instant due_of(Context& ctx, const Subscription& subscription) const;
  void tell(Context& ctx, const Delivery::Handout& handout, Delivery::Fate fate, pubsub::TakeBack reason) const;
  const Message& message_at(pubsub::Offset offset) const {
    return messages_.at(static_cast<std::size_t>(offset - log_.compacted_to()));
  }
  pubsub::Offset synced_end() const { return log_.compacted_to() + std::ssize(messages_); }
  // The oldest message that a subscription can still receive, also after a seek.
  pubsub::Offset oldest_needed() const;
  void compact(Storage& storage);
  void add(const pubsub::MessageBatch& batch, NodeId producer);
  void keep(Context& ctx);
  pubsub::DeadLetters& dead_letters_to(Context& ctx, NodeId topic);
  // Marks the subscription as changed. end_handler() processes only these.
  void touch(NodeId group) { touched_.insert(group); }
  void end_handler(Context& ctx);
  std::int64_t longest_backlog();

  const std::int64_t memory_;  // messages; 0: no limit
  const bool saves_on_stop_;
  const bool deduplicates_;
  const SystemGraph::Groups readers_;
  Server server_;
  pubsub::PartitionLog log_;
  std::deque<Message> messages_;                  // those of log_ that are synced
  pubsub::Offset needed_ = 0;                     // oldest_needed() of the state that the running sync saves
  std::vector<Unsynced> unsynced_;                // in arrival order
  std::size_t syncing_ = 0;                       // how many of them the running sync covers
  std::map<NodeId, Subscription> subscriptions_;  // by the first node of the group
  std::vector<NodeId> unsaved_;                   // subscriptions that were created since the last sync
  std::set<NodeId> touched_;
  std::set<std::pair<Instant, NodeId>> dues_;           // of the subscriptions that wait for a time
  std::multiset<std::int64_t> backlogs_;                // of all
  std::map<NodeId, pubsub::DeadLetters> dead_letters_;  // by the topic that they go to
  TimerId due_timer_;

  bool has_alarm_ = false;
  std::deque<Reading> unread_;
  std::vector<pubsub::MessageBatch> unread_batches_;  // of those, for the audit
};

}  // namespace orrery
