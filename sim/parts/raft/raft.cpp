// What Raft shares between its parts: the handlers that lead to the rules, the roles, and the disk.
#include "parts/raft/raft.h"

#include <algorithm>

#include "base/core/check.h"
#include "parts/data/feed_numbers.h"
#include "parts/data/machines.h"
#include "parts/protocol/service_events.h"
#include "parts/protocol/store_events.h"
#include "parts/raft/raft_events.h"

namespace orrery {

using namespace raft;

const std::vector<Field> Raft::fields{kRole, kTerm, kVotedFor};
const std::vector<DomainEvent> Raft::events{
    kPreVoteStarted, kCampaignStarted,  kCampaignTimedOut, kVoteGranted,           kBecameLeader,
    kSteppedDown,    kQuorumLost,       kLeftCluster,      kTransferStarted,       kTransferAborted,
    kCaughtUp,       kChangeAborted,    kChangeCommitted,  kOrderRefused,          kSnapshotSent,
    kEntryAppended,  kLogTruncated,     kLogRecalled,      kEntryRecalled,         kEntriesCommitted,
    kEntryApplied,   kDuplicateSkipped, kSnapshotTaken,    kSnapshotInstalled,     kConfigurationAdopted,
    kEntryKeyed,     kEntryRefused,     store::kCommitted, service::kErrorAnswered,
    kMemberAwaited,  kSyncSourceSilent, kSyncSourceTimedOut};
const std::vector<std::string_view> Raft::orders{kTransferLeadership.text(), kAddServer.text(), kRemoveServer.text(),
                                                 kPromoteLearner.text()};

std::unique_ptr<Node> Raft::make(const ParameterValues& values) { return std::make_unique<Raft>(values); }

Raft::Raft(const ParameterValues& values)
    : Raft(values, make_machine(values, values.size("bytes_per_key")), true) {}

Raft::Raft(const ParameterValues& values, std::unique_ptr<StateMachine> machine, bool records_keys)
    : settings_(values),
      system_(system_of(values)),
      server_(MessageSize(), settings_.transport),
      records_keys_(records_keys),
      data_(std::move(machine)) {
  server_.set_key_rules(KeyRules(values, true));
  if (settings_.fetch_timeout > Duration() || settings_.report_timeout > Duration())
    sync_source_ = std::make_unique<SyncSource>(settings_);
  if (settings_.member_timeout > Duration()) member_wait_ = std::make_unique<MemberWait>(settings_);
}

void Raft::on_start(Context& ctx) {
  group_ = servers(ctx);
  if (is_followed(system_, system_.group_of(ctx.self()))) changes_ = std::make_unique<ChangeFeed>();
  const std::size_t members = settings_.initial_members == 0 ? group_.size() : settings_.initial_members;
  configurations_.reset(0, Configuration(group_.first(std::min(members, group_.size()))));
  show(ctx);
  show_configuration(ctx);
  if (settings_.counts_ticks) ticks_.emplace(settings_.heartbeat, ctx.random(kHeartbeat));
  restart_election_timer(ctx);
}

// A server comes back as a follower, in the term, with the vote, the log and the snapshot that its disk has kept
// (section 5.2). What it has committed beyond the snapshot it learns again.
void Raft::on_restart(Context& ctx) {
  state_.recall(ctx.storage());
  on_start(ctx);
  recall(ctx);
  sync(ctx);
}

void Raft::on_message(Context& ctx, const Envelope& envelope) {
  const NodeId from = envelope.from();
  const bool is_handled = match(
      envelope,  //
      [&](const AppendEntries& request) {
        adopt_later_term(ctx, from, request.term);
        on_append_entries(ctx, from, request);
      },
      [&](const AppendEntriesReply& reply) {
        adopt_later_term(ctx, from, reply.term);
        on_append_entries_reply(ctx, from, reply);
      },
      [&](const Fetch& fetch) { on_fetch(ctx, from, fetch); },
      [&](const RequestVote& request) {
        // Section 4.2.3: whoever hears a leader neither votes nor enters a later term for being asked.
        if (settings_.check_quorum && !request.is_transfer && hears_a_leader(ctx)) return;
        adopt_later_term(ctx, from, request.term);
        on_request_vote(ctx, from, request);
      },
      [&](const RequestVoteReply& reply) {
        adopt_later_term(ctx, from, reply.term);
        on_request_vote_reply(ctx, from, reply);
      },
      // Section 9.6: a pre-vote changes nobody's term; a refusal may, for it shows a term that is there.
      [&](const PreVote& request) { on_pre_vote(ctx, from, request); },
      [&](const PreVoteReply& reply) {
        if (!reply.granted) adopt_later_term(ctx, from, reply.term);
        on_pre_vote_reply(ctx, from, reply);
      },
      [&](const InstallSnapshot& request) {
        adopt_later_term(ctx, from, request.term);
        on_install_snapshot(ctx, from, request);
      },
      [&](const InstallSnapshotReply& reply) {
        adopt_later_term(ctx, from, reply.term);
        on_install_snapshot_reply(ctx, from, reply);
      },
      [&](const TimeoutNow& request) {
        adopt_later_term(ctx, from, request.term);
        on_timeout_now(ctx, request);
      },
      [&](const SyncSourceProbe& probe) {
        if (!sync_source_) return;
        sync_source_->on_probe(ctx, from, probe);
        accept_deferred_entries(ctx);
      });
  if (const auto* answer = forwarder_ ? envelope.as<ServiceAnswer>() : nullptr)
    forwarder_->on_answer(ctx, from, *answer);
  if (!is_handled) server_.on_message(ctx, envelope, [&](const ServiceCall& call) { on_call(ctx, from, call); });
  sync(ctx);
}

void Raft::on_timer(Context& ctx, TimerId timer) {
  if (timer == election_timer_) on_election_timeout(ctx);
  if (timer == campaign_timer_) {
    has_own_vote_ = true;
    keep_promises(ctx);
  }
  if (timer == heartbeat_timer_) on_heartbeat_timer(ctx);
  if (timer == quorum_timer_) on_quorum_timer(ctx);
  if (timer == transfer_timer_) on_transfer_timeout(ctx);
  if (timer == finalize_timer_ && role_ == Role::pre_candidate) become_candidate(ctx, false);
  if (timer == activation_timer_) {
    activation_timer_ = {};
    advance_commitment(ctx);
  }
  if (member_wait_ && member_wait_->on_timer(timer) && role_ == Role::leader) advance_commitment(ctx);
  if (sync_source_) {
    sync_source_->on_timer(ctx, timer);
    accept_deferred_entries(ctx);
  }
  if (changes_) changes_->feed().on_timer(ctx, timer);
  sync(ctx);
}

void Raft::on_order(Context& ctx, const Order& order) {
  if (order.what == kTransferLeadership) transfer_leadership(ctx, order.peer);
  if (order.what == kAddServer || order.what == kRemoveServer || order.what == kPromoteLearner)
    change_membership(ctx, order);
  sync(ctx);
}

// What was on its way to the peer is lost.
void Raft::on_reset(Context& ctx, NodeId peer) {
  if (settings_.finalize_wait && role_ == Role::follower && peer == leader_) on_leader_disconnected(ctx);
  if (role_ == Role::leader && std::find(group_.begin(), group_.end(), peer) != group_.end())
    progress_of(peer).on_reset();
  if (member_wait_ && member_wait_->on_answer_or_reset(peer) && role_ == Role::leader) advance_commitment(ctx);
  if (sync_source_) {
    sync_source_->on_reset(ctx, peer);
    accept_deferred_entries(ctx);
  }
  if (member_wait_ || sync_source_) sync(ctx);
}

void Raft::on_stop(Context& ctx) {
  transfer_before_stop(ctx);
  sync(ctx);
}

// The successor may need this server's vote, which waits for the disk.
bool Raft::has_drained() const { return !transfer_ && waiting_.empty() && server_.is_idle(); }

// Figure 2, rules for all servers: a later term in any request or reply is adopted, and makes a follower of everyone.
void Raft::adopt_later_term(Context& ctx, NodeId from, Term term) {
  if (term > state_.term()) become_follower(ctx, term, from);
}

// Stepping down does not restart a timer that runs: only a leader's voice and a granted vote do (figure 2, followers).
void Raft::become_follower(Context& ctx, Term term, NodeId because_of) {
  const Role left = std::exchange(role_, Role::follower);
  const Term left_term = state_.term();
  if (term > left_term) {
    state_.enter(term);
    leader_ = kNoNode;
  }
  show(ctx);
  if (left != Role::leader) return;
  if (term > left_term) ctx.record(kSteppedDown, {.reporter = because_of, .term = left_term, .later_term = term});
  leave_leadership(ctx);
  restart_election_timer(ctx);
}

// Dissertation, section 9.6: before it enters a new term, a server asks whether it could win there.
void Raft::become_pre_candidate(Context& ctx) {
  role_ = Role::pre_candidate;
  leader_ = kNoNode;
  votes_.clear();
  ctx.cancel_timer(std::exchange(finalize_timer_, TimerId{}));
  show(ctx);
  ctx.record(kPreVoteStarted, {.term = term() + 1});
  restart_election_timer(ctx);
  for (const NodeId member : configuration().members())
    if (member != ctx.self()) send(ctx, member, PreVote{term() + 1, log_.last()});
  count_vote(ctx, ctx.self());
}

// Section 5.2: to begin an election, a server increments its term, votes for itself and asks all others.
void Raft::become_candidate(Context& ctx, bool is_transfer) {
  role_ = Role::candidate;
  leader_ = kNoNode;
  state_.enter(state_.term() + 1);
  state_.vote_for(ctx.self());
  votes_.clear();
  is_transfer_ = is_transfer;
  show(ctx);
  ctx.record(kCampaignStarted, {.term = term()});
  restart_election_timer(ctx);
  has_own_vote_ = false;
  when_durable(ctx, save_state(ctx), AskForVotes{});
  if (settings_.campaign_sync)
    ctx.reset_timer(campaign_timer_, kCampaignSync,
                    settings_.campaign_sync->sample_duration(ctx.random(kCampaignSync)));
}

// Section 5.2: a new leader makes itself heard at once, so that no further election begins. What it is heard with is
// the entry of its own term without which it could not tell what is committed (section 8).
void Raft::become_leader(Context& ctx) {
  role_ = Role::leader;
  leader_ = ctx.self();
  show(ctx);
  ctx.record(kBecameLeader, {.term = term(), .votes = static_cast<std::int64_t>(votes_.count())});
  ctx.cancel_timer(std::exchange(election_timer_, TimerId{}));
  progress_.assign(group_.size(), Progress(log_.last_index() + 1));
  has_asked_for_election_ = false;
  notifications_ = 0;
  if (sync_source_) sync_source_->on_elected(ctx);
  if (member_wait_) member_wait_->on_elected(ctx, configuration().members());
  if (const Duration time = settings_.activation_time.sample_duration(ctx.random(kActivation)); time > Duration())
    activation_timer_ = ctx.set_timer(kActivation, time);
  begin_lease_round(ctx);
  Entry first = Entry::no_op(term());
  if (changes_) first.operation.value = first_unused_position(ctx, servers(ctx));
  append(ctx, std::make_shared<const Entry>(std::move(first)));
  replicate(ctx);
  ctx.reset_timer(heartbeat_timer_, kHeartbeat, settings_.heartbeat);
  if (settings_.check_quorum) restart_quorum_timer(ctx);
}

// What a leader knows is of no use to a follower. Clients are left to ask again: what they asked for may yet happen.
void Raft::leave_leadership(Context& ctx) {
  ctx.cancel_timer(std::exchange(heartbeat_timer_, TimerId{}));
  ctx.cancel_timer(std::exchange(quorum_timer_, TimerId{}));
  ctx.cancel_timer(std::exchange(transfer_timer_, TimerId{}));
  ctx.cancel_timer(std::exchange(activation_timer_, TimerId{}));
  if (leader_ == ctx.self()) leader_ = kNoNode;
  progress_.clear();
  for (const auto& [key, asker] : pending_) server_.abandon(ctx, asker.to);
  pending_.clear();
  transfer_.reset();
  if (change_ && change_->index == 0) abort_change(ctx);
  change_.reset();
  forget_reads(ctx);
  on_leadership_ended(ctx);
}

void Raft::show(Context& ctx) const {
  constexpr Name names[] = {kFollower, kPreCandidate, kCandidate, kLeader};
  ctx.expose(kRole, names[static_cast<std::size_t>(role_)]);
  ctx.expose(kTerm, state_.term());
  ctx.expose(kVotedFor, state_.voted_for());
}

// The term and the vote are written before whatever follows from them: a crash that keeps an entry keeps its term.
SyncedDisk::Write Raft::save_state(Context& ctx) {
  if (state_.save(ctx)) {
    disk_.wrote();
    state_write_ = disk_.latest();
  }
  return state_write_;
}

// At the end of every handler: one sync covers all that it wrote, what nobody waits for too.
void Raft::sync(Context& ctx) {
  if (forwarder_) forwarder_->forward(ctx, leader_, settings_.transport);
  save_state(ctx);
  if (!disk_.begin_sync(ctx)) return;
  log_.on_sync_began();
  if (settings_.blocking_sync) sync_began_ = ctx.clock();
}

void Raft::wait_for(SyncedDisk::Write write, Promise promise) {
  waiting_.push_back({write, state_.term(), std::move(promise)});
}

bool Raft::is_durable(SyncedDisk::Write write) const {
  return role_ == Role::candidate && settings_.campaign_sync ? has_own_vote_ : disk_.is_durable(write);
}

LogIndex Raft::durable_index() const { return log_.durable_index(); }

void Raft::on_synced(Context& ctx, SyncId done) {
  const bool was_blocked = role_ == Role::leader && is_blocked_by_sync(ctx);
  disk_.on_synced(done);
  sync_began_.reset();
  log_.on_synced();
  if (was_blocked) {
    replicate(ctx);
    send_heartbeats(ctx);
  }
  keep_promises(ctx);
  if (role_ == Role::leader) advance_commitment(ctx);
  sync(ctx);
}

void Raft::fulfil(Context& ctx, const Promise& promise) {
  std::visit([&](const auto& what) { fulfil(ctx, what); }, promise);
}

void Raft::keep_promises(Context& ctx) {
  for (std::size_t i = 0; i < waiting_.size();) {
    if (!is_durable(waiting_[i].write)) {
      ++i;
      continue;
    }
    const Waiting kept = std::move(waiting_[i]);
    waiting_.erase(waiting_.begin() + static_cast<std::ptrdiff_t>(i));
    const bool outlives_term = std::holds_alternative<FinishSnapshot>(kept.promise) ||
                               std::holds_alternative<FinishInstallation>(kept.promise);
    if (outlives_term || kept.term == state_.term()) fulfil(ctx, kept.promise);
  }
}

std::size_t Raft::search_position_of(NodeId peer) const {
  const auto found = std::lower_bound(group_.begin(), group_.end(), peer);
  ORRERY_CHECK(found != group_.end() && *found == peer, "a server in the same group");
  return static_cast<std::size_t>(found - group_.begin());
}

}  // namespace orrery
