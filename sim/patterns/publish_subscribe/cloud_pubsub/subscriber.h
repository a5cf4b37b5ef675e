// Takes messages from a topic that hands them out, works on them and answers for each, after the client libraries of
// Google Cloud Pub/Sub.
//
//   handed out --> waiting --free worker--> working --> done: acknowledged   or failed: sent back
//
// While it holds a message it asks for more time before the deadline is over, up to `extends`. A message that comes
// again although it was done is done again: unless the work is idempotent its effect is had twice. Where messages are
// pushed to it, its answer to each request is the acknowledgement: there is no more time, and no flow control of its
// own.
#pragma once

#include <memory>
#include <set>
#include <string>
#include <vector>

#include "core/flat_table.h"
#include "core/node.h"
#include "core/parameters.h"
#include "patterns/publish_subscribe/cloud_pubsub/subscription_client.h"
#include "services/events/event_calls.h"
#include "services/server/worker_pool.h"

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

  explicit Subscriber(const ParameterValues& values);

  void on_start(Context& ctx) override;
  void on_message(Context& ctx, const Envelope& envelope) override;
  void on_timer(Context& ctx, TimerId timer) override;
  void on_reset(Context& ctx, NodeId peer) override;
  void on_order(Context& ctx, const Order& order) override;

 private:
  using Slot = pubsub::SubscriptionClient::Slot;

  pubsub::SubscriptionClient::Settings settings(Context& ctx) const;
  // At the end of each handler: gives waiting messages to free workers.
  void settle(Context& ctx);
  void on_worked(Context& ctx, Slot slot);
  void on_calls_end(Context& ctx, std::uint64_t ticket, CallsOutcome outcome) override;
  void note(Context& ctx, Name event, Slot slot, std::int64_t b) const;

  const ParameterValues values_;
  const Duration acknowledges_after_;
  const double poison_;
  const bool keeps_order_;

  pubsub::SubscriptionClient client_;
  WorkerPool workers_;  // a worker stays busy during the calls for its message
  EventCalls calls_;
  FlatTable<Slot> acknowledging_;        // by timer
  std::set<std::int64_t> keys_at_work_;  // with ordering: one worker for a key
};

}  // namespace orrery
