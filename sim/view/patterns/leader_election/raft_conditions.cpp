// What the headline says of a Raft group: why it can or cannot commit, and how its leader came to lead.
#include <algorithm>

#include "view/patterns/leader_election/raft_set.h"

namespace orrery::scene::replicas {

// The terms without a winner before the present leader's term, or so far if there is no leader. Unlike the
// metric split_votes, this includes the terms with a single candidate.
std::int64_t RaftSet::failed_elections() const {
  const RecordId until = leaders_.empty() ? scene_.now : succession_.tenure(foremost_, scene_.now).event;
  const Record failed = model_.records().latest({raft::kCampaignTimedOut}, nodes_, until);
  if (failed.id < succession_.departure(until).id) return 0;
  const Record won = model_.records().latest({raft::kBecameLeader}, nodes_, failed.id);
  return std::max<std::int64_t>(0, raft::kCampaignTimedOut.of(failed).term - raft::kBecameLeader.of(won).term);
}

void RaftSet::add_election() const {
  std::vector<NodeId> hopeful, hopeless;
  for (const auto& [node, votes] : votes_) (lacks_quorum(node) ? hopeless : hopeful).push_back(node);
  // Servers that hear a leader refuse pre-votes.
  if (has_working_leader()) std::erase_if(hopeful, [&](NodeId node) { return asks_pre_votes(node); });
  if (!hopeful.empty()) {
    const NodeId best =
        std::ranges::max(hopeful, {}, [&](NodeId node) { return std::pair(term(node), votes_.at(node)); });
    std::erase_if(hopeful, [&](NodeId node) { return term(node) != term(best) || asks_pre_votes(node); });
    const std::int64_t missing = majority() - votes_.at(best);
    if (asks_pre_votes(best) || missing <= 0)
      scene_.say(Rank::transition, fmt::format("{} checks whether it can win an election", scene_.name(best)));
    else if (hopeful.size() > 1 && votes_.at(best) > 0)
      scene_.say(Rank::transition, fmt::format("{} candidates split the vote in term {}: none has the {} votes needed",
                                               hopeful.size(), term(best), majority()));
    else
      scene_.say(Rank::transition,
                 fmt::format("{} has called an election and needs {} to lead term {}", scene_.name(best),
                             missing == 1 ? "one more vote" : counted(missing, "more vote"), term(best)));
  } else if (!hopeless.empty() &&
             (!has_working_leader() ||
              std::ranges::count(hopeless, succession_.tenure(foremost_, scene_.now).predecessor) == 0)) {
    const NodeId node = hopeless.front();
    scene_.say(
        has_working_leader() && asks_pre_votes(node) ? Rank::steady : Rank::transition,
        fmt::format("{} cannot win a majority, and {} {}", scene_.name(node),
                    asks_pre_votes(node) ? "pre-vote keeps its term at" : "its elections have raised its term to",
                    term(node)));
  } else if (std::ranges::none_of(leaders_, [&](NodeId node) { return scene_.is_running(node); })) {
    const auto due = [&](NodeId node) { return timers_.contains(node) ? timers_.at(node).due : Instant::max(); };
    if (const NodeId first = std::ranges::min(members_, {}, due); timers_.contains(first))
      scene_.say(Rank::transition, fmt::format("No leader sends heartbeats; the election timeout of {} expires first",
                                               scene_.name(first)));
  }
}

std::string RaftSet::tenure_text(NodeId leader) const {
  const Succession::Tenure tenure = succession_.tenure(leader, scene_.now);
  const Record won = latest({raft::kBecameLeader}, leader);
  const Record transfer = latest({raft::kTransferStarted, raft::kTransferAborted}, tenure.predecessor);
  const Record ended = model_.records().latest({raft::kSteppedDown, raft::kQuorumLost, raft::kBecameLeader},
                                               tenure.predecessor, RecordId{number(tenure.event) - 1});
  const std::string name = scene_.name(leader), since = time_text(tenure.since);
  if (const auto started = raft::kTransferStarted.in(transfer);
      started && started->server == leader && started->term + 1 == raft::kBecameLeader.of(won).term)
    return fmt::format("{} handed leadership to {} in {}, without waiting for a timeout", scene_.name(transfer.node),
                       name, phrase::duration(tenure.vacancy));
  if (const auto deposed = raft::kSteppedDown.in(ended))
    return fmt::format("{} deposed the leader with a higher term; {} won the election at {}",
                       scene_.name(deposed->reporter), name, since);
  if (is(ended, raft::kQuorumLost))
    return fmt::format("{} stepped down without a quorum, and {} took over at {}", scene_.name(ended.node), name,
                       since);
  if (const std::int64_t failed = failed_elections(); failed > 0 && tenure.vacancy > Duration())
    return fmt::format("Electing {} took {}, because {} had no winner", name, phrase::duration(tenure.vacancy),
                       counted(failed, "election"));
  return tenure.predecessor == kNoNode ? routine_text(leader) : succession_.sentence(scene_, leader);
}

std::string RaftSet::routine_text(NodeId leader) const {
  const std::string name = scene_.name(leader);
  if (log(leader).last <= 1)
    return fmt::format(
        "{} timed out, and won once it had {} of {} votes. Its heartbeats now reset the others' timeouts", name,
        raft::kBecameLeader.of(latest({raft::kBecameLeader}, leader)).votes, members_.size());
  const std::int64_t compacted = raft::kSnapshotTaken.of(latest({raft::kSnapshotTaken}, leader)).index;
  for (const NodeId node : members_)
    if (log(node).last < compacted && !scene_.state(node).up)
      return fmt::format("{} has compacted entries that {} lacks into a snapshot", name, scene_.name(node));
  if (batch_ >= kBatchMin) return fmt::format("Group commit writes {:.1f} entries with each disk flush", batch_);
  if (reads_by_lease()) return fmt::format("{} answers reads alone, while its lease lasts by its own clock", name);
  return {};
}

// The servers that have truncated their logs at the same entry.
std::vector<NodeId> RaftSet::truncated_with(const Record& change) const {
  std::vector<NodeId> servers(nodes_.begin(), nodes_.end());
  std::erase_if(servers, [&](NodeId node) {
    const Record own = latest({raft::kLogTruncated}, node);
    return !exists(own) || raft::kLogTruncated.of(own).index != raft::kLogTruncated.of(change).index ||
           overwritten(own) != overwritten(change);
  });
  return servers;
}

// The latest change of members or repair of a log.
void RaftSet::add_aftermath(NodeId leader) const {
  const Record change = latest({raft::kChangeCommitted, raft::kSnapshotInstalled, raft::kLogTruncated}, nodes_);
  const Succession::Tenure tenure = succession_.tenure(leader, scene_.now);
  if (const auto committed = raft::kChangeCommitted.in(change))
    scene_.say_dated(Rank::steady,
                     fmt::format("{} {} at {}{}", scene_.name(committed->server),
                                 is_member(committed->server) ? "joined" : "was removed", time_text(change.time),
                                 committed->server == tenure.predecessor && change.id < tenure.event
                                     ? fmt::format(" while it led, and {} took over. Old and new majorities overlap",
                                                   scene_.name(leader))
                                     : ". Members change one at a time, so old and new majorities overlap"));
  if (change.id < tenure.event) return;
  if (const auto installed = raft::kSnapshotInstalled.in(change))
    scene_.say(Rank::steady, fmt::format("{} recovered {} from a snapshot, because the leader had compacted its log",
                                         scene_.name(change.node), entries_text(installed->index)));
  if (is(change, raft::kLogTruncated) && overwritten(change) > kGapCells)
    scene_.say(Rank::steady, fmt::format("{} discarded {} that never reached a majority",
                                         scene_.names(truncated_with(change)), entries_text(overwritten(change))));
}

// A server whose disk is stalled acknowledges no entry, so it does not count toward a commit.
void RaftSet::add_quorum(NodeSpan stalled) const {
  const auto is_stalled = [&](NodeId node) { return std::ranges::count(stalled, node) > 0; };
  std::vector<NodeId> storing = members_;
  std::erase_if(storing, is_stalled);
  const std::int64_t reached = scene_.reachable(foremost_, storing);
  const NodeId predecessor = succession_.tenure(foremost_, scene_.now).predecessor;
  const bool has_replaced_absentee = predecessor != kNoNode && scene_.reachable(foremost_, {&predecessor, 1}) == 0;
  if (reached < majority())
    scene_.say(Rank::transition, fmt::format("{} cannot commit: only {} of {} servers can store new entries",
                                             scene_.name(foremost_), reached, members_.size()));
  else if (reached < std::ssize(members_) && !has_replaced_absentee && !is_stalled(foremost_))
    scene_.say(Rank::transition, fmt::format("{} can still commit with {} of {} servers", scene_.name(foremost_),
                                             reached, members_.size()));
}

void RaftSet::add_conditions(bool is_main, NodeSpan stalled) const {
  const auto hears_it = [&](NodeId node) { return term(node) == term(foremost_) && is_heard_only(foremost_, node); };
  for (const NodeId leader : leaders_)
    if (leader == foremost_ && std::ranges::count_if(members_, hears_it) >= majority())
      scene_.say(Rank::failing,
                 scene_.name(leader) + " gets no replies and cannot commit, but its heartbeats prevent an election");
    else if (lacks_quorum(leader))
      scene_.say(leader == foremost_ && !votes_.empty() ? Rank::failing : Rank::transition,
                 leader == foremost_
                     ? fmt::format("{} cannot commit: it {}", scene_.name(leader), reach_text(leader))
                     : fmt::format("Two leaders: {} won term {}, and {} cannot commit without a majority",
                                   scene_.name(foremost_), term(foremost_), scene_.name(leader)));
  if (is_main || exists(succession_.departure(scene_.now))) add_election();
  if (!has_working_leader()) return;
  for (const NodeId node : nodes_)
    if (awaits_snapshot(node))
      scene_.say(
          Rank::transition,
          fmt::format("{} receives a snapshot, because the entries that it lacks are compacted", scene_.name(node)));
  if (const Record transfer = latest({raft::kTransferStarted, raft::kTransferAborted, raft::kBecameLeader}, foremost_);
      is(transfer, raft::kTransferStarted))
    scene_.say(Rank::transition, fmt::format("{} hands leadership to {}", scene_.name(foremost_),
                                             scene_.name(raft::kTransferStarted.of(transfer).server)));
  if (leaders_.size() > 1 && !scene_.is_running(leaders_.back()))
    scene_.say(Rank::transition, fmt::format("{} has taken over, but the paused {} still believes that it leads",
                                             scene_.name(foremost_), scene_.name(leaders_.back())));
  if (is_main) add_aftermath(foremost_);
  const NodeId predecessor = succession_.tenure(foremost_, scene_.now).predecessor;
  if (is_main) add_quorum(stalled);
  if (predecessor != kNoNode) return scene_.say_dated(Rank::steady, tenure_text(foremost_));
  if (!is_main) return;
  if (std::string text = tenure_text(foremost_); !text.empty()) return scene_.say(Rank::steady, std::move(text));
  scene_.say(Rank::routine, fmt::format("{} commits each write once the fastest {} of {} servers have stored it",
                                        scene_.name(foremost_), majority(), members_.size()));
}

}  // namespace orrery::scene::replicas
