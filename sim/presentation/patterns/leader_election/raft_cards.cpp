// The cards of Raft servers: the end of each log, the election timeout or the votes, and why the group can or cannot
// commit.
#include <algorithm>

#include <fmt/format.h>

#include "patterns/leader_election/raft_events.h"
#include "presentation/patterns/leader_election/raft_model.h"
#include "presentation/patterns/recording_groups.h"
#include "presentation/patterns/replicas/succession.h"

namespace orrery::scene::replicas {

namespace {

using picture::RaftModel;
using ElectionTimers = std::map<NodeId, run_file::PendingTimer>;

constexpr std::int64_t kLogCells = 9;
constexpr std::int64_t kGapCells = 3;         // a longer gap to the leader's log is only stated
constexpr std::size_t kCountedCampaigns = 5;  // counting votes reads the run file
constexpr Duration kCommitWindow = Duration::milliseconds(500);

std::string entries_text(std::int64_t count) { return fmt::format("{} {}", count, count == 1 ? "entry" : "entries"); }

// One replica set at one frame.
class RaftSet {
 public:
  RaftSet(const GroupScene& scene, RaftModel& model, NodeSpan nodes, const Succession& succession,
          const ElectionTimers& timers);

  void add_cards() const;
  // `is_main`: the group is shown for its own sake, and not as a coordinator or a shard.
  void add_conditions(bool is_main) const;
  Card summary() const { return {leaders_text(scene_, leaders_), {log_part(foremost_)}}; }

 private:
  RaftModel::Log log(NodeId node) const { return model_.log(node, scene_.now); }
  std::int64_t term(NodeId node) const { return scene_.field(node, raft::kTerm); }
  Record latest(std::initializer_list<Name> names, RecordIndex::Nodes nodes) const {
    return model_.records().latest(names, nodes, scene_.now);
  }
  std::int64_t majority() const { return std::ssize(members_) / 2 + 1; }
  bool is_member(NodeId node) const { return std::ranges::binary_search(members_, node); }
  bool leads(NodeId node) const { return scene_.field(node, raft::kRole) == raft::kLeader.value(); }
  bool asks_pre_votes(NodeId node) const { return scene_.field(node, raft::kRole) == raft::kPreCandidate.value(); }
  bool lacks_quorum(NodeId node) const {
    return scene_.is_running(node) && scene_.reachable(node, members_) < majority();
  }
  std::string reach_text(NodeId node) const {
    return fmt::format("hears only {} of {} servers", scene_.reachable(node, members_), members_.size());
  }
  std::int64_t overwritten(const Record& truncated) const {
    return model_.log(truncated.node, RecordId{number(truncated.id) - 1}).last - truncated.a;
  }
  bool awaits_snapshot(NodeId node) const;
  std::int64_t split_votes() const;

  Part log_part(NodeId node) const;
  Part leader_part(NodeId node) const;
  Part follower_part(NodeId node, const run_file::PendingTimer& timer) const;
  void add_election() const;
  void add_aftermath(NodeId leader) const;
  std::string tenure_text(NodeId leader) const;

  const GroupScene& scene_;
  const RaftModel& model_;
  const NodeSpan nodes_;
  const Succession& succession_;
  const ElectionTimers& timers_;
  std::vector<NodeId> leaders_;  // the latest term first
  NodeId foremost_;              // that leader, or else the server with the longest log
  std::vector<NodeId> members_;
  std::map<NodeId, std::int64_t> votes_;  // by candidate
};

RaftSet::RaftSet(const GroupScene& scene, RaftModel& model, NodeSpan nodes, const Succession& succession,
                 const ElectionTimers& timers)
    : scene_(scene),
      model_(model),
      nodes_(nodes),
      succession_(succession),
      timers_(timers),
      leaders_(scene.with_role(nodes, raft::kLeader)) {
  std::ranges::sort(leaders_, std::greater(), [&](NodeId node) { return term(node); });
  foremost_ = leaders_.empty() ? std::ranges::max(nodes, {}, [&](NodeId node) { return log(node).last; }) : leaders_[0];
  // A configuration has bits for the first 63 servers.
  const std::int64_t bits = latest({raft::kConfigurationAdopted}, foremost_).c;
  for (std::size_t i = 0; i < nodes.size(); ++i)
    if (bits == 0 || i >= 63 || (bits >> i & 1) != 0) members_.push_back(nodes[i]);
  for (const Word& role : {raft::kCandidate, raft::kPreCandidate})
    for (const NodeId node : scene.with_role(nodes, role))
      if (const Record campaign = latest({raft::kCampaignStarted, raft::kPreVoteStarted}, node);
          exists(campaign) && scene.is_running(node) && votes_.size() < kCountedCampaigns)
        votes_[node] = model.votes_held(scene.file, campaign, scene.now);
}

bool RaftSet::awaits_snapshot(NodeId node) const {
  const Record sent = latest({raft::kSnapshotSent}, node);
  return exists(sent) && log(node).applied < sent.b && leads(sent.node) && scene_.reachable(sent.node, {&node, 1}) > 0;
}

// The terms without a winner before the present leader's term, or so far if there is no leader.
std::int64_t RaftSet::split_votes() const {
  const RecordId until = leaders_.empty() ? scene_.now : succession_.tenure(foremost_, scene_.now).event;
  const Record failed = model_.records().latest({raft::kCampaignTimedOut}, nodes_, until);
  if (failed.id < succession_.departure(until).id) return 0;
  return std::max<std::int64_t>(0, failed.a - model_.records().latest({raft::kBecameLeader}, nodes_, failed.id).a);
}

// All logs end in the column of the foremost one, so missing entries are empty cells.
Part RaftSet::log_part(NodeId node) const {
  const RaftModel::Log own = log(node), front = log(foremost_);
  const std::int64_t end = std::clamp(front.last, own.last, own.last + kGapCells);
  Part part{Part::Type::log, {own.last == 0 ? "log: empty" : "log: " + entries_text(own.last)}};
  for (std::int64_t entry = std::max<std::int64_t>(1, end - kLogCells + 1); entry <= std::max<std::int64_t>(1, end);
       ++entry) {
    Item& item = part.items.emplace_back(Item{.colour = {Ink::hairline}, .style = Item::Style::hollow});
    if (entry > own.last) continue;
    const std::int64_t written = model_.term_of(own, entry);
    item = written == 0 ? Item{"S", {Ink::quiet}} : Item{std::to_string(written), {Ink::term, written}};
    if (entry > own.applied) item.style = Item::Style::pending;
    item.tip = fmt::format("Entry {}, {}", entry,
                           written == 0          ? "in a snapshot"
                           : entry > own.applied ? "not known to be committed"
                                                 : "committed");
  }
  const bool diverges = own.last > own.applied && !leaders_.empty() && own.last <= front.applied &&
                        model_.term_of(own, own.last) < model_.term_of(front, own.last);
  if (own.last > own.applied && leads(node) && lacks_quorum(node))
    part.label = {entries_text(own.last - own.applied) + " cannot be committed", Ink::refusing};
  else if (diverges)
    part.label = {entries_text(own.last - own.applied) + " uncommitted", Ink::undecided};
  else if (front.applied - own.last > kGapCells && is_member(node))
    part.label = {entries_text(front.last - own.last) + " behind", Ink::undecided};
  return part;
}

Part RaftSet::leader_part(NodeId node) const {
  if (!scene_.is_running(node)) return {.label = {"still believes it leads", Ink::undecided}};
  if (lacks_quorum(node)) return {.label = {reach_text(node), Ink::refusing}};
  const Record won = latest({raft::kBecameLeader}, node);
  if (scene_.frame.time - won.time > kCommitWindow) {
    const RecordId then = scene_.file.last_until(scene_.frame.time - kCommitWindow);
    const std::int64_t commits = model_.records().count(raft::kEntriesCommitted, node, scene_.now) -
                                 model_.records().count(raft::kEntriesCommitted, node, then);
    if (const double batch = ratio(log(node).applied - model_.log(node, then).applied, commits); batch >= 1.3)
      return {.label = {fmt::format("{:.1f} entries per commit", batch), Ink::text}};
  }
  return {.label = {fmt::format("elected with {}", counted(won.b, "vote"))}};
}

Part RaftSet::follower_part(NodeId node, const run_file::PendingTimer& timer) const {
  Text label{"election timeout in " + phrase::duration(std::max(Duration(), timer.due - scene_.frame.time))};
  if (const NodeId chosen = scene_.node_field(node, raft::kVotedFor);
      chosen != node && votes_.contains(chosen) && !asks_pre_votes(chosen) && term(chosen) == term(node))
    label = {"voted for " + scene_.name(chosen), Ink::text};
  return scene_.countdown(std::move(label), timer.set_at, timer.due);
}

void RaftSet::add_cards() const {
  const RecordId elected = latest({raft::kBecameLeader}, nodes_).id;
  for (const NodeId node : nodes_) {
    std::vector<Part> parts{log_part(node)};
    const Record repair = latest({raft::kLogTruncated, raft::kSnapshotInstalled}, node);
    if (leads(node)) {
      parts.push_back(leader_part(node));
    } else if (!is_member(node)) {
      scene_.set_state(node, {"not a voter"});
    } else if (const auto votes = votes_.find(node); votes != votes_.end()) {
      parts.push_back({Part::Type::gauge,
                       {fmt::format("has {}, needs {}",
                                    counted(votes->second, asks_pre_votes(node) ? "pre-vote" : "vote"), majority()),
                        Ink::undecided},
                       std::min(1.0, ratio(votes->second, majority()))});
    } else if (awaits_snapshot(node)) {
      parts.push_back({.label = {"receiving a snapshot", Ink::undecided}});
    } else if (repair.id > elected && repair.time >= scene_.state(node).since && !leaders_.empty()) {
      parts.push_back({.label = is(repair, raft::kLogTruncated)
                                    ? Text{entries_text(overwritten(repair)) + " overwritten", Ink::refusing}
                                    : Text{"restored from a snapshot", Ink::good}});
    } else if (const auto timer = timers_.find(node); timer != timers_.end()) {
      parts.push_back(follower_part(node, timer->second));
    }
    scene_.set_parts(node, std::move(parts));
  }
}

void RaftSet::add_election() const {
  std::vector<NodeId> hopeful, hopeless;
  for (const auto& [node, votes] : votes_) (lacks_quorum(node) ? hopeless : hopeful).push_back(node);
  if (!hopeful.empty()) {
    const NodeId best =
        std::ranges::max(hopeful, {}, [&](NodeId node) { return std::pair(term(node), votes_.at(node)); });
    std::erase_if(hopeful, [&](NodeId node) { return term(node) != term(best) || asks_pre_votes(node); });
    const std::int64_t missing = majority() - votes_.at(best);
    if (asks_pre_votes(best) || missing <= 0)
      scene_.say(Rank::transition, fmt::format("{} checks whether it can win an election", scene_.name(best)));
    else if (hopeful.size() > 1)
      scene_.say(Rank::transition, fmt::format("{} split the vote in term {}: none has the {} votes needed",
                                               scene_.names(hopeful), term(best), majority()));
    else
      scene_.say(Rank::transition,
                 fmt::format("{} stands for election and needs {} to lead term {}", scene_.name(best),
                             missing == 1 ? "one more vote" : counted(missing, "more vote"), term(best)));
  } else if (!hopeless.empty()) {
    const NodeId node = hopeless.front();
    scene_.say(Rank::fault, fmt::format("{} {} and cannot win; {} {}", scene_.name(node), reach_text(node),
                                        asks_pre_votes(node) ? "pre-vote keeps its term at" : "its term has climbed to",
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
  if (is(transfer, raft::kTransferStarted) && transfer.peer == leader && transfer.a + 1 == won.a)
    return fmt::format("{} handed leadership to {} at {}, with {} without a leader", scene_.name(transfer.node), name,
                       since, phrase::duration(tenure.vacancy));
  if (is(ended, raft::kSteppedDown))
    return fmt::format("{} has led since {}, after the higher term of {} forced an election", name, since,
                       scene_.name(ended.peer));
  if (is(ended, raft::kQuorumLost))
    return fmt::format("{} has led since {}, after {} lost its quorum and stepped down", name, since,
                       scene_.name(ended.node));
  if (const std::int64_t splits = split_votes(); splits > 0 && tenure.vacancy > Duration())
    return fmt::format("{} has led since {}, after {} without a majority took {}", name, since,
                       counted(splits, "election"), phrase::duration(tenure.vacancy));
  if (tenure.predecessor != kNoNode) return succession_.sentence(scene_, leader);
  return fmt::format("{} has led since {}, when it won a majority of {}", name, since, counted(won.b, "vote"));
}

// The latest change of members or repair of a log.
void RaftSet::add_aftermath(NodeId leader) const {
  const Record change = latest({raft::kChangeCommitted, raft::kSnapshotInstalled, raft::kLogTruncated}, nodes_);
  if (is(change, raft::kChangeCommitted))
    scene_.say(Rank::steady, fmt::format("{} {} since {}, and a majority is now {} of {}", scene_.name(change.peer),
                                         is_member(change.peer) ? "has been a voter" : "has had no vote",
                                         time_text(change.time), majority(), members_.size()));
  if (change.id < succession_.tenure(leader, scene_.now).event) return;
  if (is(change, raft::kSnapshotInstalled))
    scene_.say(Rank::steady, fmt::format("{} recovered {} from a snapshot at {}", scene_.name(change.node),
                                         entries_text(change.a), time_text(change.time)));
  if (is(change, raft::kLogTruncated))
    scene_.say(Rank::steady, fmt::format("{} discarded {} that never reached a majority", scene_.name(change.node),
                                         entries_text(overwritten(change))));
}

void RaftSet::add_conditions(bool is_main) const {
  for (const NodeId leader : leaders_)
    if (lacks_quorum(leader))
      scene_.say(Rank::failing,
                 leader == foremost_
                     ? fmt::format("{} cannot commit: it {}", scene_.name(leader), reach_text(leader))
                     : fmt::format("Two leaders: {} won term {}, and {} cannot commit without a majority",
                                   scene_.name(foremost_), term(foremost_), scene_.name(leader)));
  if (is_main || exists(succession_.departure(scene_.now))) add_election();
  if (leaders_.empty() || !scene_.is_running(foremost_) || lacks_quorum(foremost_)) return;
  for (const NodeId node : nodes_)
    if (awaits_snapshot(node))
      scene_.say(
          Rank::transition,
          fmt::format("{} receives a snapshot, because the entries that it lacks are compacted", scene_.name(node)));
  if (const Record transfer = latest({raft::kTransferStarted, raft::kTransferAborted, raft::kBecameLeader}, foremost_);
      is(transfer, raft::kTransferStarted))
    scene_.say(Rank::transition,
               fmt::format("{} hands leadership to {}", scene_.name(foremost_), scene_.name(transfer.peer)));
  if (is_main || succession_.tenure(foremost_, scene_.now).predecessor != kNoNode)
    scene_.say(Rank::steady, tenure_text(foremost_));
  if (is_main) add_aftermath(foremost_);
}

class RaftCards final : public GroupCards {
 public:
  RaftCards(const RunInput& input, const GroupSpec& group)
      : GroupCards(input, group, RaftModel::events()),
        has_sets_(replication_of(*group.kind) == StoreRole::Replication::sets),
        is_main_(!has_sets_ && input.system.linked_to(group, LinkType::uses).empty()),
        set_size_(has_sets_ ? static_cast<std::size_t>(replica_set_size(*group.kind, group.values))
                            : group.nodes.size()) {}

 private:
  void follow(const Record& record) override {
    if (!contains(group_, record.node)) return;
    model_.follow(record);
    successions_[(index(record.node) - index(group_.nodes.front())) / set_size_].follow(record, raft::kLeader);
  }

  void describe(const GroupScene& scene) override {
    const ElectionTimers timers = scene.timers(raft::kElectionTimeout);
    for (std::size_t n = 0; n < group_.nodes.size() / set_size_; ++n) {
      const RaftSet set(scene, model_, NodeSpan(group_.nodes).subspan(n * set_size_, set_size_), successions_[n],
                        timers);
      // A coordinator's own log would distract from what it stores for others.
      if (is_main_ || has_sets_) set.add_cards();
      set.add_conditions(is_main_);
      if (!has_sets_) scene.set_summary(group_, is_main_ ? set.summary() : Card{set.summary().state});
    }
  }

  const bool has_sets_, is_main_;
  const std::size_t set_size_;
  RaftModel model_;
  std::map<std::size_t, Succession> successions_;  // by set
};

}  // namespace

std::unique_ptr<Contributor> raft_cards(const RunInput& input, const GroupSpec& group) {
  if (group.nodes.size() < 2 || is_program(*group.kind) || !gui::kindRecords(*group.kind, raft::kEntryAppended.id()))
    return nullptr;
  return std::make_unique<RaftCards>(input, group);
}

}  // namespace orrery::scene::replicas
