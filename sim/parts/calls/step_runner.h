// Executes the steps (parts/kit/steps.h) of requests or events, any number of them at once.
//
// A step that does not succeed ends the handler, unless its reaction ignores that. The steps of its reaction are made,
// and then the `undo` of each earlier step that may have had an effect, the latest first.
//
// Idempotency keys and random draws derive from the job's key, so a retry or a redelivery makes the same calls.
//
// A step that is not awaited becomes a job of its own, whose outcome only the journal sees.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "base/core/flat_table.h"
#include "base/core/ring.h"
#include "base/core/slab.h"
#include "parts/calls/caller_set.h"
#include "parts/data/journal.h"
#include "parts/kit/carried.h"
#include "parts/kit/steps.h"

namespace orrery {

enum class CallsOutcome : std::uint8_t {
  done,     // now, or at an earlier attempt
  refused,  // by a business rule (a conflict), or compensated after a failure: final
  failed,   // another attempt begins with the first step again
};

// Any of these may be called before StepRunner::run returns, and may begin further jobs.
class StepOwner {
 public:
  // Completes a request that has the step's origin, idempotency key and entity. False skips the step.
  virtual bool prepare_call(Context& ctx, std::uint64_t ticket, const steps::Step& step, CallRequest& request) = 0;
  virtual void on_step_end(Context& ctx, std::uint64_t ticket, const steps::Step& step, const CallEnd& end) = 0;
  // A step `error_rate` has failed, and nothing ignores that.
  virtual void on_step_error(Context&, std::uint64_t /*ticket*/) {}
  virtual void on_steps_end(Context& ctx, std::uint64_t ticket, CallsOutcome outcome) = 0;
  // Returns the ticket of a copy of the request or event, for steps that may outlast it. Only prepare_call gets that
  // ticket, until end_background.
  virtual std::uint64_t begin_background(std::uint64_t ticket) = 0;
  virtual void end_background(std::uint64_t ticket) = 0;

 protected:
  ~StepOwner() = default;
};

class StepRunner final : private CallOwner {
 public:
  struct Job {
    std::uint64_t ticket = 0;
    const steps::Handler* handler = nullptr;  // outlives the job
    Origin origin;                            // of the request or event
    IdempotencyKey key = 0;
    std::int64_t entity = 0;
    std::int64_t version = 0;   // of an event
    IdempotencyKey effect = 0;  // of an event
    Name operation = {};        // of the request, or the name of the event
    HandlerId announced = kNoHandler;
    bool lends_worker = false;   // while it waits for nothing but delays
    bool has_own_write = false;  // that follows the steps and decides whether they are undone
  };

  // Makes the calls of `values`. Both outlive the runner.
  StepRunner(const ParameterValues& values, StepOwner& owner);

  // The owner passes start, messages, resets and admin commands to it.
  CallerSet& callers() { return callers_; }
  const CallerSet& callers() const { return callers_; }
  // False if the timer is neither a step's nor a caller's.
  bool on_timer(Context& ctx, TimerId timer);
  // The first node of the called group.
  NodeId target_of(const steps::Step& step) const { return targets_[step.call]; }

  // Tells the journal which calls the job needs. The owner puts the result in the job, and reports the handler's end.
  static HandlerId announce(Context& ctx, const Job& job);
  // `part` is one of the handler's lists of steps.
  void run(Context& ctx, const Job& job, const steps::Step& part);
  // Ends the saga of a job with `has_own_write`, whose steps are done. Returns true if it undoes them, which ends with
  // another on_steps_end.
  bool end_saga(Context& ctx, std::uint64_t ticket, CallsOutcome own_write);

  // The owner of jobs with `lends_worker` calls these at the end of each of its handlers.
  bool has_worker_changes() const { return !maybe_idle_.empty() || needs_worker(); }
  // The ticket of a job that gives up its worker now.
  std::optional<std::uint64_t> suspend_next();
  // Such a job has come to a call or to work. The owner gives next_to_resume() a worker, and calls resume_next().
  bool needs_worker() const { return !resumable_.empty(); }
  std::uint64_t next_to_resume() { return jobs_[resumable_.front()].job.ticket; }
  void resume_next(Context& ctx);

 private:
  static constexpr std::uint32_t kNoFrame = 0xffffffffu;

  // What the steps below a frame inherit.
  struct Scope {
    std::uint32_t job = 0;
    std::int64_t entity = 0;
    std::int64_t repetition = 0;  // a digest of the enclosing ones; 0 within the first of each
    IdempotencyKey undoes = 0;
    bool ignores_failure = false, ignores_refusal = false;
  };
  struct Undo {
    const steps::Step* step = nullptr;
    Scope scope;
  };
  struct Running {
    Job job;
    std::vector<Undo> undos = {};
    bool has_timed_out = false;  // the latest failure has an unknown outcome
    bool has_reacted = false, has_reaction_failed = false;
    bool is_saga = false, is_background = false;
    BackgroundId background = kNoBackground;
    bool is_suspended = false;
    std::int32_t actions = 0, delays = 0;    // in progress; an action is a call or work
    std::vector<std::uint32_t> parked = {};  // the frames of actions that wait for a worker
  };
  // One execution of a step, or of a list.
  struct Frame {
    enum class Role : std::uint8_t { step, repetitions, reaction, undos };

    Role role = Role::step;
    std::uint32_t parent = kNoFrame;
    Scope scope;
    const steps::Step* step = nullptr;  // nullptr for a list that has no reactions
    std::span<const steps::Step> parts = {};
    std::size_t count = 0, next = 0, pending = 0;
    std::size_t at_once = 0;    // limits `pending` of a parallel frame; 0: no limit
    std::size_t next_time = 0;  // with a limit: the next repetition of the part `next`
    bool is_parallel = false, is_advancing = false;
    CallsOutcome outcome = CallsOutcome::done;
    CallsOutcome cause = CallsOutcome::done;  // of a reaction
    IdempotencyKey key = 0;                   // of a call
    Name what = {};                           // of a call
    OperationNumber operation = 0;            // of a call with an origin of its own
    TraceContext wait = {};                   // the span of a delay or of work
  };

  void launch(Context& ctx, std::uint32_t parent, const steps::Step& step);
  void launch_repetitions(Context& ctx, std::uint32_t parent, const Scope& scope, const steps::Step& step,
                          bool is_within_parallel);
  void launch_background(Context& ctx, std::uint32_t parent, const steps::Step& step);
  void launch_limited(Context& ctx, std::uint32_t parent);
  void launch_once(Context& ctx, std::uint32_t parent, Scope scope, const steps::Step& step);
  Span::Need need_of(const Frame& frame) const;
  void log_wait(const Context& ctx, Frame& frame, Name what) const;
  void delay(Context& ctx, std::uint32_t slot, const Distribution& time);
  void draw_error(Context& ctx, std::uint32_t slot);
  void act(Context& ctx, std::uint32_t slot);
  void end_action(Context& ctx, std::uint32_t slot, CallsOutcome outcome);
  void call(Context& ctx, std::uint32_t slot);
  // Tells the journal how the frame's call has ended.
  void report_call(Context& ctx, const Frame& frame, const CallEnd& end, bool is_refused);
  // Of a step with an origin of its own.
  static void complete_operation(Context& ctx, OperationNumber operation, const CallEnd& end);
  void on_call_end(Context& ctx, std::uint64_t ticket, const CallEnd& end) override;
  void advance(Context& ctx, std::uint32_t slot);
  void finish(Context& ctx, std::uint32_t slot, CallsOutcome outcome);
  void conclude(Context& ctx, const Frame& root, CallsOutcome outcome);

  StepOwner& owner_;
  CallerSet callers_;
  std::vector<NodeId> targets_;              // by call
  std::unique_ptr<CallChoice> event_calls_;  // of a consumer with limited calls; a service has steps for each case
  Slab<Running, 2> jobs_;
  Slab<Frame, 4> frames_;
  FlatTable<std::uint32_t> timed_;              // the frames of work and delays, by timer
  FlatTable<Scope> awaiting_write_;             // the sagas for end_saga(), by ticket
  Ring<std::uint32_t> maybe_idle_, resumable_;  // jobs
};

}  // namespace orrery
