#include "parts/database/failover.h"

#include <algorithm>

namespace orrery::database {

// The random part keeps two equally advanced standbys from asking at once.
void Failover::wait(Context& ctx, Duration at_least) {
  request_.reset();
  const std::int64_t spread = ctx.random(kFailoverDue).between(0, replica_.settings.heartbeat.nanoseconds());
  ctx.reset_timer(timer_, kFailoverDue, std::max(at_least, Duration()) + Duration::nanoseconds(spread));
}

void Failover::on_primary_heard(Context& ctx, std::int64_t primary_end, Duration key_age) {
  heard_ = std::max(ctx.clock() - key_age, heard_.value_or(ctx.clock() - key_age));
  primary_end_ = primary_end;
  needs_successor_ = false;
  report_at_.reset();
  wait(ctx, *heard_ + replica_.settings.failover_after - ctx.clock());
}

void Failover::on_demoted(Context& ctx, bool has_handed_over) {
  needs_successor_ = true;
  if (replica_.store) replica_.store->cancel(ctx);
  wait(ctx, replica_.store && !has_handed_over ? Duration() : replica_.settings.failover_after);
}

void Failover::on_promoted(Context& ctx) {
  request_.reset();
  heard_.reset();
  if (replica_.store) replica_.store->cancel(ctx);
  primary_end_ = 0;
  ctx.cancel_timer(std::exchange(timer_, {}));
}

bool Failover::hears_primary(Instant now) const { return heard_ && now - *heard_ < replica_.settings.failover_after; }

std::optional<Promotion> Failover::on_timer(Context& ctx) {
  if (request_) return count(ctx, true);
  if (replica_.store) {
    if (!replica_.store->waits_since()) replica_.store->request(ctx);
    return std::nullopt;
  }
  const Settings& settings = replica_.settings;
  const bool is_too_far_behind = primary_end_ - replica_.log.rows() > settings.failover_max_lag;
  if ((!settings.is_automatic && !needs_successor_) || is_too_far_behind || ctx.is_stopping()) return std::nullopt;
  if (settings.is_excluded(ctx.self())) {
    stand_aside(ctx);
    return std::nullopt;
  }
  return ask(ctx, true, false, std::max(highest_timeline_, replica_.control().timeline) + 1);
}

// It gives the other standbys time for a poll and a vote, so a failover that succeeds is not reported.
void Failover::stand_aside(Context& ctx) {
  const Settings& settings = replica_.settings;
  if (!report_at_) report_at_ = ctx.clock() + settings.poll_timeout.value_or(Duration()) + settings.heartbeat * 10;
  if (ctx.clock() >= *report_at_) {
    ctx.record(kStandbyExcluded);
    report_at_ = Instant::max();
  }
  wait(ctx, settings.heartbeat);
}

std::optional<Promotion> Failover::take_over(Context& ctx) {
  if (!replica_.store) return ask(ctx, false, true, replica_.control().timeline + 1);
  handed_timeline_ = replica_.control().timeline;
  wait(ctx, Duration());
  return std::nullopt;
}

// A store that has lost its data or missed a promotion cannot tell who has every commit.
bool Failover::may_lead(NodeId server) const {
  const ClusterState& state = replica_.store->state();
  return !replica_.settings.names_standbys() || state.timeline < replica_.log.end().timeline ||
         server == state.primary || std::ranges::count(state.synchronous, server) > 0;
}

// Patroni 3.0.2, ha.py: is_healthiest_node, is_lagging, and process_healthy_cluster for a key that is still its own.
std::optional<Promotion> Failover::on_store_reply(Context& ctx, bool is_written) {
  const Settings& settings = replica_.settings;
  const ClusterState& state = replica_.store->state();
  const Replica::Control control = replica_.control();
  if (is_written && state.timeline > control.timeline && ctx.clock() - replica_.store->renewed() < settings.lease()) {
    replica_.set_control(ctx, {state.timeline, false, false});
    return handed_timeline_ == state.timeline - 1 ? Promotion::switchover : Promotion::failover;
  }
  if (ctx.is_stopping()) return std::nullopt;
  const std::int64_t timeline = std::max({highest_timeline_, control.timeline, state.timeline}) + 1;
  const bool was_primary = state.primary == ctx.self() && state.timeline >= control.timeline;
  const bool is_lagging = state.position - replica_.log.rows() > settings.failover_max_lag;
  if (state.timeline <= handed_timeline_ || (state.is_locked && was_primary && !control.is_blank))
    take_key(ctx, timeline);
  else if (!state.is_locked && settings.is_excluded(ctx.self()) && (settings.is_automatic || was_primary))
    stand_aside(ctx);
  else if (state.is_locked || is_lagging || !may_lead(ctx.self()) || !(settings.is_automatic || was_primary))
    wait(ctx, settings.heartbeat / 2);
  else
    return ask(ctx, true, false, timeline);
  return std::nullopt;
}

void Failover::take_key(Context& ctx, std::int64_t timeline) {
  request_.reset();
  replica_.store->request(ctx, ClusterState{ctx.self(), timeline, replica_.log.flushed_rows()});
}

// A vote waits for the voter's disk, so it gets more time than a poll.
std::optional<Promotion> Failover::ask(Context& ctx, bool is_poll, bool is_switchover, std::int64_t timeline) {
  const bool is_blank = replica_.control().is_blank && !is_switchover;
  if (!is_poll) replica_.set_control(ctx, {timeline, false, is_blank});
  const AskPromotion request{timeline, replica_.log.end(), is_poll, is_switchover, is_blank};
  request_ = request;
  answers_.clear();
  answer_counts_.clear();
  add_answer(ctx.self(), is_blank ? Answer::blank_yes : Answer::yes);
  const Settings& settings = replica_.settings;
  const Transport transport = is_poll && settings.poll_timeout ? Transport::stream : Transport::datagram;
  for (const NodeId peer : ctx.peers())
    if (replica_.store && !is_blank && (!may_lead(peer) || !guards_log(peer, request)))
      add_answer(peer, Answer::no);
    else if (peer != ctx.self())
      ctx.send(peer, request, transport);
  ctx.reset_timer(timer_, kFailoverDue,
                  is_poll ? settings.poll_timeout.value_or(settings.heartbeat) : settings.failover_after);
  return count(ctx, false);
}

// Patroni does not compare a candidate with an excluded server (ha.py: _is_healthiest_node). Here that server's longer
// log still blocks the candidate if it may be the only copy of writes that were promised to survive, or of all data.
bool Failover::guards_log(NodeId server, const AskPromotion& request) const {
  const Settings& settings = replica_.settings;
  if (!settings.is_excluded(server) || request.is_blank || settings.feed_waits_for_standbys) return true;
  return settings.synchronous_standbys > 0 &&
         (!replica_.store || replica_.store->state().timeline < replica_.log.end().timeline);
}

Failover::Answer Failover::answer_to(const Context& ctx, const AskPromotion& request) const {
  const Replica::Control& control = replica_.control();
  if (control.is_primary || (replica_.log.end() > request.log && (replica_.store || guards_log(ctx.self(), request))))
    return Answer::veto;
  if (hears_primary(ctx.clock()) && !request.is_switchover && !replica_.store) return Answer::veto;
  if (request.timeline <= control.timeline) return Answer::no;
  return control.is_blank ? Answer::blank_yes : Answer::yes;
}

void Failover::on_asked(Context& ctx, NodeId candidate, const AskPromotion& request) {
  const Answer answer = answer_to(ctx, request);
  const PromotionVote vote{request.timeline, request.is_poll, answer, replica_.control().timeline};
  if (!vote.is_granted() || request.is_poll) return ctx.send(candidate, vote, Transport::datagram);
  replica_.set_control(ctx, {request.timeline, false, replica_.control().is_blank});
  replica_.send_when_durable(candidate, ctx.pack(vote));
  wait(ctx, replica_.settings.failover_after);
}

std::optional<Promotion> Failover::on_vote(Context& ctx, NodeId voter, const PromotionVote& vote) {
  highest_timeline_ = std::max(highest_timeline_, vote.own_timeline);
  if (!request_ || request_->timeline != vote.timeline || request_->is_poll != vote.is_poll) return std::nullopt;
  add_answer(voter, vote.answer);
  return count(ctx, false);
}

std::optional<Promotion> Failover::on_unreachable(Context& ctx, NodeId server) {
  if (!request_ || !request_->is_poll) return std::nullopt;
  add_answer(server, Answer::no);
  return count(ctx, false);
}

void Failover::add_answer(NodeId server, Answer answer) {
  if (answers_.try_emplace(server, answer).second) ++answer_counts_[answer];
}

// On a slow network, a late answer counts in the next poll, which asks for the same timeline.
std::optional<Promotion> Failover::count(Context& ctx, bool is_time_over) {
  if (!request_) return std::nullopt;
  const AskPromotion request = *request_;
  const Settings& settings = replica_.settings;
  const auto answered = [&](Answer answer) { return answer_counts_[answer]; };
  // A blank server may have lost commits, so it counts only if all servers agree: no disk then has a longer log.
  const bool has_enough = (answers_.at(ctx.self()) == Answer::yes &&
                           (replica_.store || answered(Answer::yes) >= settings.votes_needed())) ||
                          answered(Answer::yes) + answered(Answer::blank_yes) == settings.servers;
  const bool has_all = answers_.size() == settings.servers;
  if (!request.is_poll && has_enough) return request.is_switchover ? Promotion::switchover : Promotion::failover;
  const bool is_vetoed = request.is_poll && answered(Answer::veto) > 0;
  if (request.is_poll && !is_vetoed && has_enough && (has_all || is_time_over)) {
    if (!replica_.store) return ask(ctx, false, false, request.timeline);
    take_key(ctx, request.timeline);
  } else if (is_vetoed || has_all || is_time_over) {
    wait(ctx, is_vetoed ? settings.heartbeat : Duration());
  }
  return std::nullopt;
}

}  // namespace orrery::database
