// A LeaderTask that makes calls, one unit of work at a time. Its writes carry the fencing token under which that work
// began, and a rejected token ends its leadership.
#pragma once

#include <map>

#include "parts/election/leader_task.h"
#include "parts/events/event_calls.h"

namespace orrery {

namespace election {

// peer: the first node of the called group, a: the writer's token, whether or not it was sent, b: the key.
// c: the key's new version.
inline constexpr DomainEvent kLeaderWrote{"leader_wrote", Tone::plain, Weight::detail,
                                          "has written key {b} as the leader with token {a}"};
// Follows kLeaderWrote if the writer has stepped down meanwhile.
inline constexpr DomainEvent kLateWriteAccepted{"late_write_accepted", Tone::failing, Weight::story,
                                                "has its write of key {b} accepted, although it no longer leads"};
// c: the highest token that the store has seen.
inline constexpr DomainEvent kWriteFenced{"write_fenced", Tone::failing, Weight::story,
                                          "has its write rejected: its fencing token {a} is lower than {c}"};

}  // namespace election

class FencedTask : public Node, public LeaderTask, protected EventCallsOwner {
 protected:
  explicit FencedTask(const ParameterValues& values);

  void begin_work() { work_token_ = token(); }
  // The leadership under which the work began has ended.
  bool is_work_stale() const { return work_token_ != token(); }
  void before_call(Context& ctx, const steps::Step& step, Operation& operation) override;

 private:
  void after_call(Context& ctx, const steps::Step& step, NodeId target, const CallEnd& end) override;

  std::vector<bool> is_fenced_;  // by call
  std::int64_t work_token_ = 0;
  std::map<const steps::Step*, bool> is_writing_;  // of each step's latest call
};

}  // namespace orrery
