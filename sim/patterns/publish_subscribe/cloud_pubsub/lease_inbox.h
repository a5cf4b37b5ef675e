// The inbox for a topic that leases each message to a subscriber, after the client libraries of Google Cloud Pub/Sub.
//
//   delivered --> waiting --free worker--> working --> done: acknowledged   or failed: requeued
//
// While it holds a message it asks for more time before the deadline is over, up to `max_lease`. A message that comes
// again although it was done is done again: unless the work is idempotent its effect is had twice. Where messages are
// pushed to it, its answer to each request is the acknowledgement: there is no more time, and no flow control of its
// own.
//
// The topic applies the failure policy to a message that is sent back. With ordering, the subscriber itself retries a
// failed call: it may already hold later messages of the key, whose writes would overtake a redelivery.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <set>

#include "parts/consumer/inbox.h"
#include "patterns/publish_subscribe/cloud_pubsub/subscription_client.h"

namespace orrery {

class LeaseInbox final : public Inbox {
 public:
  // The subscription with these settings. `group` is the first of the nodes that share it.
  static pubsub::Subscribe subscription_of(const Context& ctx, const ParameterValues& values, NodeId group);

  explicit LeaseInbox(const ParameterValues& values);

  void start(Context& ctx, const Positions& handed_down) override;
  void leave(Context& ctx) override;
  void on_message(Context& ctx, const Envelope& envelope) override;
  void on_timer(Context& ctx, TimerId timer) override;
  void on_reset(Context& ctx, NodeId peer) override { client_.on_reset(ctx, peer); }
  void on_order(Context& ctx, const Order& order) override;
  void on_stop(Context& ctx) override { client_.pause(ctx); }
  std::optional<Taken> take(Context& ctx) override;
  std::optional<std::int64_t> deliveries(Receipt receipt, bool is_poison) const override;
  void on_retry(Context&, Receipt receipt) override { client_.count_attempt(static_cast<Slot>(receipt)); }
  void finish(Context& ctx, Receipt receipt, const StoredEvent& event, Verdict verdict) override;
  void settle(Context& ctx) override;
  NodeId subscription(const Context&) const override { return client_.subscription(); }
  Custody custody() const override { return {.source_gives_up = true}; }
  bool is_closing(const Context& ctx) const override { return ctx.is_stopping() || is_blocked_; }
  bool has_drained() const override { return is_closed_; }
  void audit(Context& ctx, Audit& audit) const override { client_.audit(ctx.self(), audit); }

 private:
  using Slot = pubsub::SubscriptionClient::Slot;
  using Response = pubsub::Acknowledge::Verdict;
  struct Pending {
    TimerId timer;
    Slot slot = 0;
    Response response = Response::ack;
  };

  pubsub::SubscriptionClient::Settings settings(Context& ctx) const;
  void on_delivered(Context& ctx, const pubsub::Deliver& delivered);
  void respond(Context& ctx, Duration delay, Slot slot, Response response);
  void send_pending(Context& ctx);
  void close(Context& ctx);

  const ParameterValues values_;
  const Duration acknowledges_after_;
  const bool keeps_order_, has_backoff_;
  pubsub::SubscriptionClient client_;
  std::deque<Slot> waiting_;
  std::int64_t taken_ = 0;                               // and not finished
  std::map<std::uint64_t, Pending> pending_;             // delayed responses, by timer
  std::set<std::int64_t> keys_at_work_;                  // with ordering: one worker for a key
  std::map<std::int64_t, std::int64_t> waiting_by_key_;  // with ordering: the number of queued messages, if any
  bool is_blocked_ = false;                              // by `on_failure: block`
  bool is_closed_ = false;
};

}  // namespace orrery
