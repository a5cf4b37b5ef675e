// An event handler processes the events of any source, one at a time. Without `calls` it has a side effect itself, such
// as a letter. With `calls` it sends the command of a saga, if the event has one, and then makes its other calls.
//
//   taken --service time--> saga command --ok--> other calls --> done
//                                +--rejected--> compensation --^
//   poison, or a call failed: the inbox retries, parks or skips the event
//
// A saga has no state but the events. After a crash the event is delivered again, and its commands have the same
// idempotency keys as before, so they take effect once. With an election only the leader subscribes.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/core/flat_table.h"
#include "base/core/parameters.h"
#include "parts/election/fenced_task.h"
#include "parts/events/event_domain.h"
#include "parts/kit/system_graph.h"
#include "patterns/event_sourcing/event_inbox.h"

namespace orrery {

class EventHandler : public FencedTask {
 public:
  static const Parameters parameters;
  static const std::vector<Field> fields;
  static const std::vector<DomainEvent> events;
  static const std::vector<std::string_view> orders;
  static std::unique_ptr<Node> make(const ParameterValues& values);
  // As in NodeKind.
  static std::string contradiction(const ParameterValues& values);
  static std::string misfit(const GroupSpec& group);
  static std::vector<Name> sends(const ParameterValues& values, const Call& call);

  explicit EventHandler(const ParameterValues& values);

  void on_start(Context& ctx) override;
  void on_message(Context& ctx, const Envelope& envelope) override;
  void on_timer(Context& ctx, TimerId timer) override;
  void on_synced(Context& ctx, SyncId sync) override { inbox_->on_synced(ctx, sync); }
  void on_reset(Context& ctx, NodeId peer) override;
  void on_order(Context& ctx, const Order& order) override;
  void on_configure(Context& ctx, std::span<const ConfigurationChange> changes) override {
    calls_.callers().configure(ctx, changes);
  }
  void on_leadership_changed(Context& ctx) override;
  bool has_drained() const override { return current_ == nullptr && inbox_->has_drained(); }
  bool audit(Context& ctx, Audit& audit) override;

 private:
  using Verdict = event_sourcing::EventInbox::Verdict;
  enum class Stage : std::uint8_t { saga, other_calls };

  void deploy(Context& ctx);
  void follow_election(Context& ctx);
  void take_next(Context& ctx);
  void on_handled(Context& ctx);
  void note_calls(Context& ctx, std::int64_t key);
  void before_call(Context& ctx, const steps::Step& step, Operation& operation) override;
  void act(Context& ctx);
  void on_calls_end(Context& ctx, std::uint64_t ticket, CallsOutcome outcome) override;
  void finish(Context& ctx, Verdict verdict, Handling handling = Handling::processed);
  IdempotencyKey effect() const { return EventCalls::key_of(subscription_, current_->event); }

  const ParameterValues values_;
  const std::optional<std::int64_t> poison_;
  const bool is_idempotent_;
  const NodeId source_;
  std::unique_ptr<event_sourcing::EventInbox> inbox_;
  EventCalls calls_;
  const std::vector<steps::Handler> sagas_;
  bool has_other_calls_ = false;
  bool is_deployed_ = false;
  bool is_subscribed_ = false;                                  // the inbox is started
  NodeId subscription_ = kNoNode;                               // the first node of the group
  const event_sourcing::EventInbox::Entry* current_ = nullptr;  // being processed
  StoredEvent processed_;                                       // its event, with the span of this processing
  std::optional<bool> was_busy_;                                // as last reported
  FlatTable<bool> done_;  // the events whose side effect or other calls are complete
  TimerId handled_, deployment_;
};

}  // namespace orrery
