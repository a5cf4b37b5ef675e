// The Consumer that runs sagas. Without `calls` it has a side effect itself, such as a letter. With `calls` it sends
// the command of a saga, if the event has one, and then makes its other calls.
//
//   taken --service time--> saga command --ok--> other calls --> done
//                                +--rejected--> compensation --^
//
// A saga has no state but the events. After a crash the event is delivered again, and its commands have the same
// idempotency keys as before, so they take effect once.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "base/core/flat_table.h"
#include "parts/consumer/consumer.h"

namespace orrery {

class EventHandler : public Consumer {
 public:
  static const Parameters parameters;
  static const std::vector<Field> fields;
  static const std::vector<DomainEvent> events;
  static const std::vector<std::string_view> orders;
  static std::unique_ptr<Node> make(const ParameterValues& values);
  // As in NodeKind.
  static std::string misfit(const GroupSpec& group);
  static std::vector<Name> sends(const ParameterValues& values, const Call& call);

  explicit EventHandler(const ParameterValues& values);

 private:
  void apply(Context& ctx, Slot slot) override;
  void before_call(Context& ctx, const steps::Step& step, Operation& operation) override;
  void on_calls_end(Context& ctx, std::uint64_t ticket, CallsOutcome outcome) override;
  void act(Context& ctx);
  void note_calls(Context& ctx);
  std::int64_t number() const { return taken(slot_).number; }
  std::uint64_t effect() const {
    return static_cast<std::uint64_t>(EventCalls::key_of(subscription(), taken(slot_).event));
  }

  const bool is_idempotent_;
  const NodeId source_;
  const std::vector<steps::Handler> sagas_;
  bool has_other_calls_ = false;
  Slot slot_ = 0;  // it processes one event at a time
  bool is_in_saga_ = false;
  FlatTable<bool> done_;  // the events whose side effect or other calls are complete
};

}  // namespace orrery
