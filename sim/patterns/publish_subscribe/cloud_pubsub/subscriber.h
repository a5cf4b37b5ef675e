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

#include <deque>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "core/flat_table.h"
#include "core/node.h"
#include "core/parameters.h"
#include "core/slab.h"
#include "kit/histogram.h"
#include "patterns/publish_subscribe/cloud_pubsub/handout_messages.h"

namespace orrery {

class Subscriber final : public Node {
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
  void on_restart(Context& ctx) override;
  void on_message(Context& ctx, const Envelope& envelope) override;
  void on_timer(Context& ctx, TimerId timer) override;
  void on_order(Context& ctx, const Order& order) override;

 private:
  void subscribe(Context& ctx, bool is_new);
  void take_up(Context& ctx);
  void on_worked(Context& ctx, std::uint32_t slot);
  void answer(Context& ctx, std::uint32_t slot, pubsub::Acknowledge::Verdict verdict);
  pubsub::Acknowledge answer_to(const pubsub::Deliver& delivered, pubsub::Acknowledge::Verdict verdict) const;
  void extend(Context& ctx);
  Duration extension() const;
  void show(Context& ctx);

  const ParameterValues values_;
  const Distribution service_time_;
  const std::int64_t workers_, outstanding_max_;
  const DeliveryRules rules_;
  const Duration extends_, acknowledges_after_;
  const double poison_;

  const bool is_pushed_, learns_;

  NodeId topic_ = kNoNode;
  NodeId subscription_ = kNoNode;  // the first node of those that share it
  Slab<pubsub::Deliver> held_;
  std::map<std::uint32_t, Instant> slots_;  // in use, with when each message came
  std::deque<std::uint32_t> waiting_;
  FlatTable<std::uint32_t> working_;                         // by timer
  FlatTable<std::uint32_t> answering_;                       // by timer
  std::map<std::int64_t, pubsub::Acknowledge> unconfirmed_;  // of exactly-once delivery, by the number of the receipt
  Histogram held_for_;                                       // in nanoseconds, of what it has done
  std::int64_t busy_ = 0;
  std::set<std::int64_t> keys_at_work_;  // where the order is kept: one worker for a key
  TimerId stream_timer_, lease_timer_;
};

}  // namespace orrery
