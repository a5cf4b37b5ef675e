// The cards of Raft servers: the end of each log, and the election timeout or the votes.
#include <algorithm>

#include <fmt/format.h>

#include "parts/raft/raft_events.h"
#include "view/patterns/leader_election/raft_set.h"
#include "view/patterns/recording_groups.h"

namespace orrery::scene::replicas {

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
  if (nodes.size() == scene.group.nodes.size()) batch_ = model.batch_size(scene.file, scene.now, scene.frame.time);
  // A configuration has bits for the first 63 servers.
  const std::int64_t bits = raft::kConfigurationAdopted.of(latest({raft::kConfigurationAdopted}, foremost_)).members;
  for (std::size_t i = 0; i < nodes.size(); ++i)
    if (bits == 0 || i >= 63 || (bits >> i & 1) != 0) members_.push_back(nodes[i]);
  for (const Word& role : {raft::kCandidate, raft::kPreCandidate})
    for (const NodeId node : scene.with_role(nodes, role))
      if (const Record campaign = latest({raft::kCampaignStarted, raft::kPreVoteStarted}, node);
          exists(campaign) && is_member(node) && scene.is_running(node) && votes_.size() < kCountedCampaigns)
        votes_[node] = model.votes_held(scene.file, campaign, scene.now);
}

bool RaftSet::is_heard_only(NodeId from, NodeId to) const {
  const auto is_cut = [&](NodeId a, NodeId b) {
    return std::ranges::any_of(scene_.content.walls, [&](const Wall& wall) {
      const auto has = [](const std::vector<NodeId>& side, NodeId node) { return std::ranges::count(side, node) > 0; };
      return (has(wall.from, a) && has(wall.to, b)) || (wall.is_both_ways && has(wall.from, b) && has(wall.to, a));
    });
  };
  return scene_.is_running(from) && scene_.is_running(to) && is_cut(to, from) && !is_cut(from, to);
}

bool RaftSet::awaits_snapshot(NodeId node) const {
  const Record sent = latest({raft::kSnapshotSent}, node);
  return exists(sent) && log(node).applied < raft::kSnapshotSent.of(sent).index && leads(sent.node) &&
         scene_.reachable(sent.node, {&node, 1}) > 0;
}

// All logs end in the column of the foremost one, so missing entries are empty cells.
Part RaftSet::log_part(NodeId node) const {
  const RaftModel::Log own = log(node), front = log(foremost_);
  const std::int64_t end = std::clamp(front.last, own.last, own.last + kGapCells);
  Part part{Part::Type::log, {own.last == 0 ? "log: empty" : "log: " + entries_text(own.last)}};
  for (std::int64_t entry = std::max<std::int64_t>(1, end - kLogCells + 1); entry <= end; ++entry) {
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
  if (batch_ >= kBatchMin) return {.label = {fmt::format("{:.1f} entries per disk flush", batch_), Ink::text}};
  if (reads_by_lease()) return {.label = {"reads need its lease"}};
  return {.label = {"elected at " + time_text(succession_.tenure(node, scene_.now).since)}};
}

Text RaftSet::vote_text(NodeId node) const {
  const NodeId chosen = scene_.node_field(node, raft::kVotedFor);
  if (chosen == kNoNode) return {"has not voted"};
  return {"voted for " + (chosen == node ? "itself" : scene_.name(chosen)), Ink::text};
}

void RaftSet::add_cards(bool has_clients) const {
  const RecordId elected = latest({raft::kBecameLeader}, nodes_).id;
  for (const NodeId node : nodes_) {
    std::vector<Part> parts;
    if (has_clients && (log(node).last > 0 || (is_member(node) && log(foremost_).last > 0)))
      parts.push_back(log_part(node));
    if (!has_clients && scene_.state(node).up)
      parts.push_back({.label = leads(node) && scene_.is_running(node) ? Text{"sends heartbeats"} : vote_text(node)});
    const Record repair = latest({raft::kLogTruncated, raft::kSnapshotInstalled}, node);
    if (leads(node)) {
      parts.push_back(leader_part(node));
    } else if (!is_member(node)) {
      const bool has_left = exists(latest({raft::kChangeCommitted}, node));
      scene_.set_state(node, {has_left ? "removed" : "not yet a member"});
      if (has_left)
        parts = {{.label = {"left at " + time_text(latest({raft::kChangeCommitted}, node).time), Ink::text}}};
    } else if (const auto votes = votes_.find(node); votes != votes_.end()) {
      parts.push_back({Part::Type::gauge,
                       {fmt::format("has {} of the {} needed", votes->second,
                                    counted(majority(), asks_pre_votes(node) ? "pre-vote" : "vote")),
                        Ink::undecided},
                       std::min(1.0, ratio(votes->second, majority()))});
    } else if (awaits_snapshot(node)) {
      parts.push_back({.label = {"receiving a snapshot", Ink::undecided}});
    } else if (repair.id > elected && repair.time >= scene_.state(node).since && !leaders_.empty()) {
      parts.push_back({.label = is(repair, raft::kLogTruncated)
                                    ? Text{entries_text(overwritten(repair)) + " overwritten", Ink::refusing}
                                    : Text{"restored from a snapshot", Ink::good}});
    } else if (const auto timer = timers_.find(node); timer != timers_.end()) {
      const NodeId chosen = scene_.node_field(node, raft::kVotedFor);
      const bool awaits_result =
          has_clients && votes_.contains(chosen) && !asks_pre_votes(chosen) && term(chosen) == term(node);
      const Text left{"election timeout in " + phrase::duration(timer->second.due - scene_.frame.time)};
      parts.push_back(
          scene_.countdown(awaits_result ? vote_text(node) : left, timer->second.set_at, timer->second.due));
    }
    scene_.set_parts(node, std::move(parts));
  }
}

void RaftSet::add_arrows(bool has_clients) const {
  const auto arrow = [&](NodeId from, NodeId to, Text label) {
    scene_.content.links.push_back(
        {scene_.group.name, scene_.group.name, std::move(label), LinkNote::Switch::none, to, from});
  };
  for (const NodeId node : nodes_) {
    if (!scene_.is_running(node)) continue;
    const NodeId chosen = scene_.node_field(node, raft::kVotedFor);
    const auto leader = std::ranges::find_if(leaders_, [&](NodeId one) {
      return term(one) == term(node) && scene_.is_running(one) && scene_.reachable(one, {&node, 1}) > 0;
    });
    if (leads(foremost_) && term(foremost_) == term(node) && is_heard_only(foremost_, node))
      arrow(foremost_, node, {"heartbeats arrive", Ink::in_charge});
    else if (leader != leaders_.end() && *leader != node && is_member(node) && !votes_.contains(node) &&
             !asks_pre_votes(node))
      arrow(*leader, node, {has_clients ? "entries" : "heartbeats", Ink::in_charge});
    else if (chosen != node && votes_.contains(chosen) && !asks_pre_votes(chosen) && term(chosen) == term(node))
      arrow(node, chosen, {"vote", Ink::good});
  }
}

namespace {

class RaftCards final : public GroupCards {
 public:
  RaftCards(const RunInput& input, const GroupSpec& group)
      : GroupCards(input, group, RaftModel::events()),
        marks_(input.marks),
        has_sets_(replication_of(*group.kind) == StoreRole::Replication::sets),
        is_main_(!has_sets_ && input.system.linked_to(group, LinkType::uses).empty()),
        has_clients_(!input.system.linked_to(group, LinkType::calls).empty()),
        set_size_(has_sets_ ? static_cast<std::size_t>(replica_set_size(*group.kind, group.values))
                            : group.nodes.size()),
        model_(input.file) {}

 private:
  void follow(const Record& record) override {
    if (!contains(group_, record.node)) return;
    model_.follow(record);
    successions_[(index(record.node) - index(group_.nodes.front())) / set_size_].follow(record, raft::kLeader);
  }

  void say_rolling_restart(const GroupScene& scene) const {
    const std::vector<view::FaultSpan>& faults = marks_.faults();
    if (faults.size() != 1 || faults[0].verb != name_id("rolling-restart") || faults[0].began > scene.now ||
        faults[0].hit != group_.nodes || set_size_ < 3 || group_.values.integer("initial_members") != 0)
      return;
    const bool is_over = marks_.inForce(scene.now).empty();
    scene.say(Rank::transition,
              fmt::format("At least {} of {} servers {} up and a quorum is {}, so only a leader's restart {} writes",
                          set_size_ - 1, set_size_, is_over ? "stayed" : "stay", set_size_ / 2 + 1,
                          is_over ? "paused" : "pauses"));
  }

  void describe(const GroupScene& scene) override {
    if (is_main_ && is_kind(group_, "raft")) say_rolling_restart(scene);
    const ElectionTimers timers = scene.timers(raft::kElectionTimeout);
    std::vector<NodeId> stalled;
    for (const view::FaultSpan* fault : marks_.inForce(scene.now))
      if (fault->verb == name_id("stall")) stalled.insert(stalled.end(), fault->hit.begin(), fault->hit.end());
    for (std::size_t n = 0; n < group_.nodes.size() / set_size_; ++n) {
      const RaftSet set(scene, model_, NodeSpan(group_.nodes).subspan(n * set_size_, set_size_), successions_[n],
                        timers);
      // A coordinator's own log would distract from what it stores for others.
      if (is_main_ || has_sets_) set.add_cards(has_clients_);
      if (is_main_) set.add_arrows(has_clients_);
      set.add_conditions(is_main_, stalled);
      if (!has_sets_) scene.set_summary(group_, set.summary());
    }
  }

  const view::Marks& marks_;
  const bool has_sets_, is_main_, has_clients_;
  const std::size_t set_size_;
  RaftModel model_;
  std::map<std::size_t, Succession> successions_;  // by set
};

}  // namespace

std::unique_ptr<Contributor> raft_cards(const RunInput& input, const GroupSpec& group) {
  if (group.nodes.size() < 2 || is_program(*group.kind) || !view::kindRecords(*group.kind, raft::kEntryAppended.id()))
    return nullptr;
  return std::make_unique<RaftCards>(input, group);
}

}  // namespace orrery::scene::replicas
