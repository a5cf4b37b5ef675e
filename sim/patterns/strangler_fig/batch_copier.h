// The part of a backfill that copies one route's share of `data_size` through ordinary calls, one batch at a time.
//
//   waiting --the lag allows it--> reading --> writing --> pausing --> waiting ... done
//
// A call that fails is repeated. With backfill.max_lag, each batch needs a lag report that is newer than the previous
// batch. So the copy stands still while the lag is unknown, as gh-ost does when it cannot read a replica's lag.
#pragma once

#include <limits>
#include <optional>

#include "parts/database/lag_query.h"
#include "parts/kit/system_graph.h"
#include "patterns/strangler_fig/capture_calls.h"
#include "patterns/strangler_fig/lag_throttle.h"
#include "patterns/strangler_fig/strangler_events.h"

namespace orrery::strangler {

class BatchCopier {
 public:
  // The subject of its calls. It is neither a key nor a fence.
  static constexpr std::int64_t kSubject = std::numeric_limits<std::int64_t>::min();

  BatchCopier(const ParameterValues& capture, std::size_t route, CaptureCalls& calls);

  void start(Context& ctx);
  void on_call_end(Context& ctx, const CallEnd& end);
  void on_lag(Context& ctx, NodeId primary, const database::LagReport& report);
  // False if the timer is not its own.
  bool on_timer(Context& ctx, TimerId timer);
  bool is_done() const { return state_ == State::done; }

 private:
  // Without data_size there are no batches. `probing` then waits until the new service responds to a read.
  enum class State : std::uint8_t { probing, waiting, reading, writing, pausing, done };

  void await_turn(Context& ctx);
  void ask_for_lag(Context& ctx);
  void begin_batch(Context& ctx, Bytes size);
  void call(Context& ctx);
  void end_batch(Context& ctx);
  void hold(Context& ctx, ThrottleReason reason, NodeId peer);

  CaptureCalls& calls_;
  const std::size_t route_;
  const Bytes batch_max_;
  const Duration pause_;
  const GroupSpec* target_ = nullptr;
  Bytes total_ = 0, copied_ = 0;
  Bytes batch_ = 0;  // the size of the current one
  std::int64_t batches_ = 0;
  Origin origin_;  // of the current call
  State state_ = State::probing;
  TimerId step_due_;

  std::optional<LagThrottle> throttle_;
  Duration poll_interval_;
  TimerId poll_due_;
  Instant waiting_since_, reported_;
  std::optional<ThrottleReason> reason_;  // the latest that was recorded
};

}  // namespace orrery::strangler
