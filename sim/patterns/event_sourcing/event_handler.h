// An event handler: it is handed the events of a store, one after the other, and does something for each: it has an
// effect in the world, such as a letter, or it leads a process, such as a transfer, by commands to those that it calls.
//
//   handed out --through the service time--> effect, and answered `done`
//        |                 +--> command --ok--> answered `done`
//        |                         +--refused--> the command that makes up for it --> answered `done`
//        +--it cannot--> answered `retry` or `park`
//
// A process has no state but the events: who crashes is handed the event again, and the command that it leads to has
// the same name as before, so that it takes effect once.
#pragma once

#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/flat_table.h"
#include "core/node.h"
#include "core/parameters.h"
#include "patterns/event_sourcing/event_domain.h"
#include "patterns/event_sourcing/event_messages.h"
#include "services/calls/caller.h"

namespace orrery {

class EventHandler : public Node, private CallOwner {
 public:
  static const Parameters parameters;
  static const std::vector<Field> fields;
  static const std::vector<DomainEvent> events;
  static const std::vector<std::string_view> orders;
  static std::unique_ptr<Node> make(const ParameterValues& values);
  // Empty where the values agree; otherwise what must hold between which.
  static std::string contradiction(const ParameterValues& values);

  explicit EventHandler(const ParameterValues& values);

  void on_start(Context& ctx) override;
  void on_message(Context& ctx, const Envelope& envelope) override;
  void on_timer(Context& ctx, TimerId timer) override;
  void on_reset(Context& ctx, NodeId peer) override;
  void on_order(Context& ctx, const Order& order) override;

 private:
  using Verdict = event_sourcing::EventAnswered::Verdict;
  // Where a process stands that the event at hand has led to.
  enum class Step : std::uint8_t { command, compensation };

  void subscribe(Context& ctx, bool is_first);
  void take_up(Context& ctx);
  void on_handled(Context& ctx);
  void have_effect(Context& ctx);
  void command(Context& ctx, Name what, std::int64_t key, Step step);
  void on_call_end(Context& ctx, std::uint64_t ticket, const CallEnd& end) override;
  void answer(Context& ctx, const event_sourcing::EventHandedOut& handed, Verdict verdict);
  void finish(Context& ctx, Verdict verdict);
  IdempotencyKey effect_of(const StoredEvent& event) const;

  const ParameterValues values_;
  const std::int64_t entities_;
  const std::optional<std::int64_t> poison_;
  const bool answers_first_;
  std::unique_ptr<Caller> caller_;
  NodeId store_ = kNoNode;
  std::int64_t subscription_ = 0;
  std::deque<event_sourcing::EventHandedOut> queue_;  // the first is being handled
  const Reaction* reaction_ = nullptr;                // to it
  FlatTable<bool> done_;                              // the effects that it has had
  TimerId handled_, subscribe_;
};

}  // namespace orrery
