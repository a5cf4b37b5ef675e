// The node that processes the events of any source. Its Inbox reads and acknowledges, and its ConsumerLoop applies the
// effect: a set of calls, a result in a topic, or a side effect of its own.
//
// With an election only the leader reads, through a new inbox for each leadership.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "parts/consumer/consumer_loop.h"
#include "parts/consumer/dead_letter_writer.h"
#include "parts/consumer/inbox.h"
#include "parts/consumer/result_writer.h"
#include "parts/election/fenced_task.h"
#include "parts/protocol/service_events.h"

namespace orrery {

// The link of every kind of consumer to its source.
inline constexpr Parameter kSubscribesTo = as_link(
    LinkType::reads,
    {"subscribes_to", ParameterType::group_name, "", "",
     "Source of the events: a broker, or a store with a change feed, such as a service with `data`, a database, an "
     "event store, a Raft group or shards. GROUP/TOPIC selects one of a broker's topics"});

class Consumer : public FencedTask, protected ConsumerLoop::Effect, private ResultWriter::Owner {
 public:
  static constexpr Parameter kBeginsAt{"begins_at", ParameterType::duration, "0s", "0s..8760h",
                                       "Simulated time at which the consumer is deployed and first subscribes"};

  // For NodeKind, beside the rules of the inbox.
  static std::string contradiction(const ParameterValues& values);

  // `draws` and `timer` are those of the service times.
  Consumer(const ParameterValues& values, MakeInbox make, Name draws = service::kServiceTimeDraws,
           Name timer = "worked-on");

  void on_start(Context& ctx) override;
  void on_message(Context& ctx, const Envelope& envelope) override;
  void on_timer(Context& ctx, TimerId timer) override;
  void on_synced(Context& ctx, SyncId sync) override;
  void on_reset(Context& ctx, NodeId peer) override;
  void on_order(Context& ctx, const Order& order) override;
  void on_configure(Context& ctx, std::span<const ConfigurationChange> changes) override {
    calls_.callers().configure(ctx, changes);
  }
  void on_stop(Context& ctx) override;
  void on_leadership_changed(Context& ctx) override;
  bool has_drained() const override { return loop_.busy_workers() == 0 && (!inbox_ || inbox_->has_drained()); }
  bool audit(Context& ctx, Audit& audit) override;

 protected:
  using Slot = ConsumerLoop::Slot;  // also the ticket of the event's calls and messages

  // It ends in complete() or, through on_calls_end(), in a failure.
  void apply(Context& ctx, Slot slot) override;
  void on_calls_end(Context& ctx, std::uint64_t ticket, CallsOutcome outcome) override;
  void complete(Context& ctx, Slot slot, Inbox::Verdict verdict);
  // The idempotency key of the message that is published for the event.
  virtual IdempotencyKey result_key(const StoredEvent& event) const;

  const ParameterValues& values() const { return values_; }
  const Inbox::Taken& taken(Slot slot) const { return loop_.taken(slot); }
  EventCalls& calls() { return calls_; }
  NodeId subscription() const { return subscription_; }

 private:
  const Distribution& service_time(const StoredEvent& event) const override { return calls_.service_time(event); }
  bool set_aside(Context& ctx, Slot slot) override;
  bool is_deposed() const override { return is_work_stale(); }
  void on_result_written(Context& ctx, std::uint64_t ticket) override;
  void follow_election(Context& ctx);
  void settle(Context& ctx);

  const ParameterValues values_;
  const MakeInbox make_inbox_;
  EventCalls calls_;
  ConsumerLoop loop_;
  std::unique_ptr<Inbox> inbox_;           // null before the deployment, and while another instance leads
  bool has_results_ = false;               // that the inbox does not publish itself
  std::unique_ptr<ResultWriter> results_;  // for one leadership
  std::unique_ptr<DeadLetterWriter> dead_letters_;
  NodeId subscription_ = kNoNode;
  std::int64_t reported_busy_ = -1;
  bool is_deployed_ = false;
  TimerId deployment_;
};

// Whether a new subscription of this consumer leaves out the events that its source already has.
bool starts_at_latest(const ParameterValues& consumer);
// The setting `begins_at`, or zero for a kind without it.
Duration deployment_time(const ParameterValues& consumer);

}  // namespace orrery
