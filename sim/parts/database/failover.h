// How the standbys agree on a new primary. It stands in for a cluster manager such as Patroni or repmgr.
//
//   waiting --no heartbeat for failover.after--> polling --enough yes, no veto--> voting --enough yes--> promoted
//
// The poll waits for every server that responds within its timeout, so the most advanced of them wins.
// With a configuration store, a standby polls once the leader key has expired, and takes the key in place of a vote.
// Where Patroni watches the key, it reads it at each heartbeat interval from when the key can expire.
#pragma once

#include <map>
#include <optional>

#include "parts/database/database_events.h"
#include "parts/database/database_messages.h"
#include "parts/database/replica.h"

namespace orrery::database {

// The functions that return a Promotion do so when this server has won. Its timeline is then the new one.
class Failover {
 public:
  explicit Failover(Replica& replica) : replica_(replica) {}

  // At the start, and whenever the primary is heard. `primary_end`: the length of its log; `key_age` as in
  // PrimaryState.
  void on_primary_heard(Context& ctx, std::int64_t primary_end, Duration key_age = {});
  // A demoted primary sees to it that there is a successor, even with manual failover.
  void on_demoted(Context& ctx, bool has_handed_over = false);
  void on_promoted(Context& ctx);
  bool hears_primary(Instant now) const;
  // It has heard a primary, but not within `failover.after`.
  bool has_lost_primary(Instant now) const { return heard_ && !hears_primary(now); }

  std::optional<Promotion> take_over(Context& ctx);
  void on_asked(Context& ctx, NodeId candidate, const AskPromotion& request);
  std::optional<Promotion> on_vote(Context& ctx, NodeId voter, const PromotionVote& vote);
  std::optional<Promotion> on_unreachable(Context& ctx, NodeId server);
  bool owns(TimerId timer) const { return timer == timer_; }
  std::optional<Promotion> on_timer(Context& ctx);
  std::optional<Promotion> on_store_reply(Context& ctx, bool is_written);

 private:
  using Answer = PromotionVote::Answer;

  Answer answer_to(const Context& ctx, const AskPromotion& request) const;
  std::optional<Promotion> ask(Context& ctx, bool is_poll, bool is_switchover, std::int64_t timeline);
  std::optional<Promotion> count(Context& ctx, bool is_time_over);
  void add_answer(NodeId server, Answer answer);
  void wait(Context& ctx, Duration at_least);
  bool may_lead(NodeId server) const;
  bool guards_log(NodeId server, const AskPromotion& request) const;
  void stand_aside(Context& ctx);
  void take_key(Context& ctx, std::int64_t timeline);

  Replica& replica_;
  std::optional<Instant> heard_;
  std::int64_t primary_end_ = 0;
  std::int64_t highest_timeline_ = 0;  // that a voter has reported
  std::int64_t handed_timeline_ = 0;   // whose primary has stepped down in favour of this server
  bool needs_successor_ = false;
  std::optional<Instant> report_at_;     // when an excluded server records kStandbyExcluded; max() once it has
  std::optional<AskPromotion> request_;  // of the round in progress
  std::map<NodeId, Answer> answers_;
  std::map<Answer, std::size_t> answer_counts_;
  TimerId timer_;
};

}  // namespace orrery::database
