// Takes events from a WorkQueue and applies an effect to each. Its FailurePolicy decides about failures. It
// tells each step to a WorkReport.
//
//   taken --service time--> effect --> pending --> finished
//              ^    poison |    | failed
//              +--backoff--+----+--> redelivered | dead letter | skipped | blocked | crash
#pragma once

#include <cstdint>
#include <deque>
#include <vector>

#include "base/core/call_log.h"
#include "base/core/distribution.h"
#include "base/core/flat_table.h"
#include "parts/consumer/work_report.h"

namespace orrery {

class ConsumerLoop {
 public:
  using Slot = std::uint32_t;  // of an event in progress
  using Verdict = WorkQueue::Verdict;

  // What the consumer does with an event: it makes calls, updates a view or publishes.
  class Effect {
   public:
    virtual const Distribution& service_time(const StoredEvent& event) const = 0;
    // After the service time. It leads to finish(), fail() or drop(), now or later.
    virtual void apply(Context& ctx, Slot slot) = 0;
    // Stores a dead letter, and then calls finish(). Returns false if there is nowhere to store it.
    virtual bool set_aside(Context&, Slot) { return false; }
    // The events in progress were taken under a leadership that has ended.
    virtual bool is_deposed() const { return false; }

   protected:
    ~Effect() = default;
  };
  struct Rules {
    FailurePolicy failure;
    std::int64_t workers = 1;
    Name timer, draws;  // of the service times
  };

  ConsumerLoop(const Rules& rules, Effect& effect) : rules_(rules), effect_(effect) {}

  // The loop must be idle. Without a queue it takes nothing.
  void use(WorkQueue* queue) { queue_ = queue; }
  // Abandons the retries of a closing queue.
  void abandon_retries(Context& ctx);
  // Gives an event to each free worker.
  void take_work(Context& ctx);
  // False if the timer is not the loop's.
  bool on_timer(Context& ctx, TimerId timer);

  const WorkQueue::Taken& taken(Slot slot) const { return jobs_[slot].report.taken(); }
  // Ends the span of the processing. The event is not finished yet.
  void end_processing(Context& ctx, Slot slot, Span::End end) { jobs_[slot].report.end_processing(ctx, end); }
  // Frees the worker while the effect becomes durable.
  void pend(Context& ctx, Slot slot);
  void finish(Context& ctx, Slot slot, Verdict verdict);
  void fail(Context& ctx, Slot slot, bool is_poison = false);
  // Processes the event again, without counting a failure.
  void retry(Context& ctx, Slot slot, Duration backoff);
  // Forgets the event without telling the queue.
  void drop(Context& ctx, Slot slot);
  // Drops all events but those in apply() or set_aside(), whose requests cannot be recalled.
  void drop_recallable(Context& ctx);

  const Rules& rules() const { return rules_; }
  std::int64_t busy_workers() const { return busy_; }
  bool is_idle() const { return free_slots_.size() == jobs_.size(); }

 private:
  enum class Stage : std::uint8_t { free, working, applying, backing_off, pending };
  struct Job {
    WorkReport report = {};
    Stage stage = Stage::free;
    TimerId timer = {};  // pending, and in timed_, exactly while it works or backs off
    FailedAttempts attempts = {};
  };

  void begin(Context& ctx, Slot slot);
  void set_aside(Context& ctx, Slot slot);
  void enter(Slot slot, Stage stage);
  void cancel_timer(Context& ctx, Slot slot);

  const Rules rules_;
  Effect& effect_;
  WorkQueue* queue_ = nullptr;
  std::deque<Job> jobs_;
  std::vector<Slot> free_slots_;  // exactly those of the free jobs
  FlatTable<Slot> timed_;
  // The jobs that work or apply, and those that back off. Each holds a worker, so the sum is at most rules_.workers.
  std::int64_t busy_ = 0, backing_off_ = 0;
};

}  // namespace orrery
