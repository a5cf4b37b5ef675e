// A LeaderTask that makes calls, one unit of work at a time. Its writes carry the fencing token under which that work
// began, and a rejected token ends its leadership.
#pragma once

#include <map>

#include "parts/election/leader_task.h"
#include "parts/events/event_calls.h"

namespace orrery {

namespace election {

// In these events `store` is the first node of the called group, and `token` is the writer's, whether or not it was
// sent.
struct LeaderWrote {
  NodeId store = kNoNode;
  std::int64_t token = 0, key = 0;
  std::int64_t version = 0;  // the key's new version
  ORRERY_FIELDS(store, token, key, version);
};
inline constexpr EventOf<LeaderWrote> kLeaderWrote{"leader_wrote", Tone::plain, Weight::detail,
                                                   "has written key {key} as the leader with token {token}"};

struct LateWriteAccepted {
  NodeId store = kNoNode;
  std::int64_t token = 0, key = 0;
  ORRERY_FIELDS(store, token, key, _);
};
// Follows kLeaderWrote if the writer has stepped down meanwhile.
inline constexpr EventOf<LateWriteAccepted> kLateWriteAccepted{
    "late_write_accepted", Tone::failing, Weight::story,
    "has its write of key {key} accepted, although it no longer leads"};

struct WriteFenced {
  NodeId store = kNoNode;
  std::int64_t token = 0, key = 0;
  std::int64_t highest_token = 0;  // that the store has seen
  ORRERY_FIELDS(store, token, key, highest_token);
};
inline constexpr EventOf<WriteFenced> kWriteFenced{
    "write_fenced", Tone::failing, Weight::story,
    "has its write rejected: its fencing token {token} is lower than {highest_token}"};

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
