// Reports one piece of a consumer's work. The consumer calls one function for each step, and this class writes the
// Record, updates the span in the call log and informs the ledger.
#pragma once

#include <cstdint>
#include <utility>

#include "base/core/call_log.h"
#include "parts/consumer/work_queue.h"

namespace orrery {

class WorkReport {
 public:
  WorkReport() = default;
  explicit WorkReport(WorkQueue::Taken taken) : taken_(std::move(taken)) {}

  // Its event has the span of the processing.
  const WorkQueue::Taken& taken() const { return taken_; }

  // Each attempt begins. One that follows a dead letter is not processed.
  void begin(Context& ctx);
  // The work is not finished yet. Does nothing unless it is being processed.
  void end_processing(Context& ctx, Span::End end);
  void fail(Context& ctx, std::int64_t attempts) const;
  void finish(Context& ctx, WorkQueue::Verdict verdict, std::int64_t attempts, const WorkQueue::Custody& custody);
  void finish(Context& ctx, WorkQueue::Verdict verdict) { finish(ctx, verdict, 0, {}); }
  // The consumer has had a side effect of its own.
  void take_effect(Context& ctx, const WorkQueue::SideEffect& effect) const;
  // The result has joined a transaction, which may still abort.
  void stage(Context& ctx) const;
  void commit(Context& ctx) const;

 private:
  WorkQueue::Taken taken_ = {};
  bool is_processed_ = false;  // true exactly while taken_.event has an open span; never at begin()
};

}  // namespace orrery
