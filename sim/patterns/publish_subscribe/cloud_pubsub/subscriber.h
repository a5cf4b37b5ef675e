// Takes messages from a topic that hands them out, works on them and answers for each, after the client libraries of
// Google Cloud Pub/Sub.
//
//   handed out --> waiting --free worker--> working --> done: acknowledged   or failed: sent back
//
// While it holds a message it asks for more time before the deadline is over, up to `extends`. A message that comes
// again although it was done is done again: unless the work is idempotent its effect is had twice. Where messages are
// pushed to it, its answer to each request is the acknowledgement: there is no more time, and no flow control of its
// own.
//
// The topic applies the failure policy to a message that is sent back. With ordering, the subscriber itself retries a
// failed call: it may already hold later messages of the key, whose writes would overtake a redelivery.
#pragma once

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
#include "parts/server/worker_pool.h"
#include "patterns/publish_subscribe/cloud_pubsub/subscription_client.h"

namespace orrery {

class Subscriber final : public Node, private EventCallsOwner {
 public:
  static const Parameters parameters;
  static const std::vector<Field> fields;
  static const std::vector<DomainEvent> events;
  static const std::vector<std::string_view> orders;
  static std::unique_ptr<Node> make(const ParameterValues& values);
  // Empty where the values agree; otherwise what must hold between which.
  static std::string contradiction(const ParameterValues& values);
  // The subscription with these settings. `group` is the first of the nodes that share it.
  static pubsub::Subscribe subscription_of(const Context& ctx, const ParameterValues& values, NodeId group);

  explicit Subscriber(const ParameterValues& values);

  void on_start(Context& ctx) override;
  void on_message(Context& ctx, const Envelope& envelope) override;
  void on_timer(Context& ctx, TimerId timer) override;
  void on_reset(Context& ctx, NodeId peer) override;
  void on_order(Context& ctx, const Order& order) override;
  void on_configure(Context& ctx, std::span<const ConfigurationChange> changes) override {
    calls_.callers().configure(ctx, changes);
  }
  void on_stop(Context& ctx) override;
  bool audit(Context& ctx, Audit& audit) override;
  bool has_drained() const override { return is_closed_; }

 private:
  using Slot = pubsub::SubscriptionClient::Slot;
  using Verdict = pubsub::Acknowledge::Verdict;
  // What is done with a message when a timer fires.
  struct Pending {
    TimerId timer;
    Slot slot = 0;
    std::optional<Verdict> verdict;  // nothing: its calls are retried
  };

  pubsub::SubscriptionClient::Settings settings(Context& ctx) const;
  void on_delivered(Context& ctx, const pubsub::Deliver& delivered);
  void settle(Context& ctx);  // at the end of each handler
  void begin_waiting(Context& ctx);
  void drain(Context& ctx);
  void on_worked(Context& ctx, Slot slot);
  void on_calls_end(Context& ctx, std::uint64_t ticket, CallsOutcome outcome) override;
  void send_back(Context& ctx, Slot slot);
  void retry_in_order(Context& ctx, Slot slot);
  void free_worker(Slot slot);
  void postpone(Context& ctx, Duration delay, Slot slot, std::optional<Verdict> verdict);
  void note(Context& ctx, Name event, Slot slot, std::int64_t b) const;

  const ParameterValues values_;
  const Duration acknowledges_after_;
  const double poison_;
  const bool keeps_order_;
  const FailurePolicy failure_policy_;

  pubsub::SubscriptionClient client_;
  WorkerPool workers_;  // a worker stays busy during the calls for its message
  EventCalls calls_;
  std::map<std::uint64_t, Pending> pending_;  // by timer
  std::map<Slot, FailedAttempts> retried_;
  std::set<std::int64_t> keys_at_work_;  // with ordering: one worker for a key
  std::map<std::int64_t, std::int64_t> waiting_by_key_;  // with ordering: the number of queued messages, if any
  bool is_blocked_ = false;              // by `on_failure: block`
  bool is_closed_ = false;
};

}  // namespace orrery
