// The cards of elections without a log: leases with their queue and fencing tokens, Bully and the ring.
#include <algorithm>

#include <fmt/format.h>

#include "parts/election/candidate_events.h"
#include "parts/election/fenced_task.h"
#include "patterns/leader_election/classic/classic_events.h"
#include "patterns/leader_election/lease/stale_writes.h"
#include "view/patterns/leader_election/candidacies.h"
#include "view/patterns/recording_groups.h"
#include "view/patterns/replicas/succession.h"

namespace orrery::scene::replicas {

namespace {

// Adds the part to the card of the whole group, and to that of its leader.
void add_to_group(const GroupScene& scene, const GroupSpec& group, const Part& part) {
  Card& card = group.nodes.size() == 1 ? scene.card(group.nodes.front()) : scene.content.groups[group.name];
  card.parts.insert(card.parts.begin(), part);
  if (group.nodes.size() == 1) return;
  for (const NodeId node : scene.with_role(group.nodes, election::kLeader))
    scene.card(node).parts.insert(scene.card(node).parts.begin(), part);
}

class CandidateCards final : public GroupCards {
 public:
  // `coordinator` is nullptr where the highest id wins.
  CandidateCards(const RunInput& input, const GroupSpec& group, const GroupSpec* coordinator)
      : GroupCards(input, group, {election::kCandidateWoken, election::kLeaderWrote, election::kWriteFenced}),
        system_(input.system),
        coordinator_(coordinator),
        roles_(input.file, kRoleField.id()),
        outages_(input.file),
        candidacies_(input.file, roles_, outages_) {}

  void refresh() override {
    GroupCards::refresh();
    roles_.update();
    outages_.update();
    candidacies_.update();
  }

 private:
  struct Overwrite {
    Record write = {};
    std::int64_t token = 0;  // of the write that it replaced
    std::int64_t count = 0;
  };

  void follow(const Record& record) override;
  void describe(const GroupScene& scene) override;
  void add_ranks(const GroupScene& scene, NodeSpan leaders) const;
  void add_leases(const GroupScene& scene, NodeSpan queue) const;
  void add_holder(const GroupScene& scene, NodeSpan queue, NodeSpan leaders) const;
  void add_vacancy(const GroupScene& scene, NodeSpan queue) const;
  void add_wakeups(const GroupScene& scene) const;
  void add_writes(const GroupScene& scene) const;

  const SystemGraph& system_;
  const GroupSpec* coordinator_;
  view::Ribbons roles_;
  view::Outages outages_;
  view::Candidacies candidacies_;
  Succession succession_;
  RecordIndex records_;
  StaleWrites stale_writes_;
  Timeline<Overwrite> overwrites_;
};

void CandidateCards::follow(const Record& record) {
  if (!contains(group_, record.node)) return;
  succession_.follow(record, election::kLeader);
  if (record.kind == RecordKind::event) records_.add(record, record.node);
  if (!is(record, election::kLeaderWrote)) return;
  if (const std::optional<std::int64_t> token = stale_writes_.take(record))
    overwrites_.set(record.id, {record, *token, overwrites_.latest().count + 1});
}

void CandidateCards::describe(const GroupScene& scene) {
  const auto contest = std::ranges::find(candidacies_.contests(), group_.name, &view::Contest::name);
  if (contest == candidacies_.contests().end()) return;
  const std::vector<NodeId> leaders = scene.with_role(group_.nodes, election::kLeader);
  scene.set_summary(group_, succession_.summary(scene, leaders));
  if (coordinator_ == nullptr) {
    add_ranks(scene, leaders);
  } else {
    const std::vector<NodeId> queue = candidacies_.queueAt(*contest, scene.frame.time);
    add_leases(scene, queue);
    add_holder(scene, queue, leaders);
    add_writes(scene);
    add_wakeups(scene);
    if (leaders.empty()) add_vacancy(scene, queue);
  }
  if (leaders.size() > 1) {
    Succession::say_rivals(scene, leaders, "believe that they lead");
    for (const NodeId node : leaders)
      scene.card(node).parts.push_back({.label = {fmt::format("one of {} leaders", leaders.size()), Ink::refusing}});
  }
  if (leaders.size() != 1) return;
  if (const view::LeaseRenewal* lease = candidacies_.renewalAt(leaders[0], scene.frame.time);
      !scene.is_running(leaders[0]) && lease != nullptr && lease->expires > scene.frame.time)
    return scene.say(Rank::transition, "No standby can take over during the lease of " + scene.name(leaders[0]));
  if (!scene.is_running(leaders[0])) return scene.say(Rank::transition, succession_.sentence(scene, leaders[0]));
  // A split brain that is over within a few messages is how Bully hands over.
  const auto later = std::ranges::upper_bound(contest->splitBrains, scene.frame.time, {}, &view::Contest::Overlap::to);
  const view::Contest::Overlap split =
      later == contest->splitBrains.begin() ? view::Contest::Overlap{} : *std::prev(later);
  if (split.to - split.from > Duration::milliseconds(100) &&
      split.to >= succession_.tenure(leaders[0], scene.now).since)
    scene.say_dated(Rank::steady, fmt::format("{} leads alone, after {} with a second leader", scene.name(leaders[0]),
                                              phrase::duration(split.to - split.from)));
  else if (const Succession::Tenure tenure = succession_.tenure(leaders[0], scene.now);
           coordinator_ == nullptr && tenure.predecessor != kNoNode &&
           scene.state(leaders[0]).since > Instant::start() && scene.is_running(tenure.predecessor) &&
           scene.state(tenure.predecessor).since < scene.state(leaders[0]).since)
    scene.say(Rank::transition,
              fmt::format("{} came back and took over, because it has the highest id", scene.name(leaders[0])));
  else if (tenure.predecessor != kNoNode)
    scene.say_dated(Rank::steady, succession_.sentence(scene, leaders[0]));
  else if (const std::int64_t count = std::ssize(group_.nodes); is_kind(group_, "ring"))
    // Chang and Roberts, 1979, with one more lap for the announcement.
    scene.say(Rank::steady, fmt::format("Each id travelled until it met a higher one; {} won. Ascending ids would "
                                        "take {} messages, descending ones {}",
                                        scene.name(leaders[0]), 3 * count - 1, count * (count + 3) / 2));
  else
    scene.say(Rank::steady,
              fmt::format("{} leads, {}", scene.name(leaders[0]),
                          coordinator_ == nullptr ? "with the highest id in the election" : "while its lease lasts"));
}

void CandidateCards::add_ranks(const GroupScene& scene, NodeSpan leaders) const {
  constexpr std::size_t kRankedMax = 16;
  for (const NodeId node : group_.nodes) {
    if (!scene.state(node).up) continue;
    if (const NodeId next = node == group_.nodes.back() ? group_.nodes.front() : NodeId{index(node) + 1};
        is_kind(group_, "ring") && scene.is_running(node) && scene.is_running(next))
      scene.content.links.push_back({group_.name, group_.name, {"", Ink::serving}, LinkNote::Switch::none, next, node});
    const NodeId known = scene.node_field(node, election::kKnownLeader);
    Text text{known == node ? "highest id in reach" : "follows " + scene.name(known)};
    if (known == kNoNode) text = {"knows no leader", Ink::undecided};
    if (group_.nodes.size() > kRankedMax) {
      scene.set_parts(node, {Part{.label = std::move(text)}});
      continue;
    }
    const auto lower = std::ranges::count_if(group_.nodes, [&](NodeId other) {
      return scene.field(other, election::kElectionId, -1) <= scene.field(node, election::kElectionId);
    });
    const auto running = std::ranges::count_if(group_.nodes, [&](NodeId other) { return scene.state(other).up; });
    const std::int64_t rank = lower - (std::ssize(group_.nodes) - running);
    scene.set_parts(
        node,
        {Part{.label = std::move(text)},
         Part{Part::Type::gauge,
              {rank >= running ? "no higher id is up"
                               : counted(running - rank, "higher id") + (running - rank == 1 ? " is up" : " are up")},
              ratio(rank, running),
              {},
              system_.groups().size() > 1}});
  }
  if (!leaders.empty()) return;
  const bool is_electing = !scene.with_role(group_.nodes, election::kCandidate).empty();
  scene.say(Rank::transition, fmt::format("{} has no leader, and {}", group_.name,
                                          is_electing ? "looks for the highest id" : "has not started an election"));
}

void CandidateCards::add_leases(const GroupScene& scene, NodeSpan queue) const {
  for (const NodeId node : group_.nodes) {
    std::vector<Part> parts;
    const std::int64_t token = scene.field(node, election::kFencingToken);
    const view::LeaseRenewal* renewal = candidacies_.renewalAt(node, scene.frame.time);
    const bool is_valid = renewal != nullptr && renewal->expires > scene.frame.time;
    if (const std::string left = candidacies_.leaseText(node, scene.frame.time);
        !left.empty() && (token > 0 || !scene.is_running(node))) {
      // ZooKeeper rounds a session's expiry up to its next tick.
      const bool is_rounded = is_valid && group_.values.has("election.lease_duration") &&
                              renewal->expires - scene.frame.time > group_.values.duration("election.lease_duration");
      const Text label{is_rounded ? "lease: renewed" : "lease: " + left, token > 0 && !is_valid ? Ink::refusing
                                                                         : is_valid && !scene.is_running(node)
                                                                             ? Ink::undecided
                                                                             : Ink::quiet};
      parts.push_back(is_valid ? scene.countdown(label, renewal->time, renewal->expires)
                               : Part{Part::Type::gauge, label});
    }
    if (token > 0) {
      scene.card(node).state = {"leader", Ink::in_charge};
      parts.push_back({.label = {fmt::format("fencing token {}", token), Ink::text}});
    } else if (scene.state(node).up) {
      scene.card(node).state = scene.field(node, election::kCandidateRole) == election::kFollower.value()
                                   ? Text{"standby"}
                                   : Text{"candidate", Ink::undecided};
      const auto place = std::ranges::find(queue, node);
      parts.push_back(
          {.label = {place == queue.end() ? "waits for the lease"
                                          : fmt::format("number {} in the queue", place - queue.begin() + 1)}});
    }
    std::vector<Part>& shown = scene.card(node).parts;
    shown.insert(shown.begin(), parts.begin(), parts.end());
  }
}

void CandidateCards::add_holder(const GroupScene& scene, NodeSpan queue, NodeSpan leaders) const {
  constexpr std::size_t kQueueRows = 3;
  if (queue.empty() && (leaders.size() != 1 || !scene.is_running(leaders[0]))) return;
  if (std::ranges::none_of(coordinator_->nodes, [&](NodeId node) { return scene.state(node).up; })) return;
  Part part{Part::Type::rows, {"lease held by " + scene.name(queue.empty() ? leaders[0] : queue[0]), Ink::text}};
  if (queue.size() > kQueueRows) part.label.text += fmt::format(", {} wait", queue.size() - 1);
  part.items.reserve(kQueueRows);
  for (const NodeId node : queue.first(std::min(queue.size(), kQueueRows))) {
    const bool holds = part.items.empty();
    part.items.push_back({.text = scene.name(node),
                          .colour = {holds ? Ink::in_charge : Ink::quiet},
                          .style = holds ? Item::Style::solid : Item::Style::hollow,
                          .note = !scene.state(node).up ? "down"
                                  : holds               ? "holder"
                                                        : "waits",
                          .subject = {.node = node}});
  }
  add_to_group(scene, *coordinator_, part);
}

void CandidateCards::add_vacancy(const GroupScene& scene, NodeSpan queue) const {
  const Record left = succession_.departure(scene.now);
  if (!exists(left))
    return scene.say(Rank::transition, fmt::format("The nodes of {} compete for the lease", group_.name));
  const NodeId holder = queue.empty() ? left.node : queue.front();
  const view::LeaseRenewal* renewal = candidacies_.renewalAt(holder, scene.frame.time);
  std::string reason = "no candidate has taken over the lease yet";
  if (scene.with_role(coordinator_->nodes, election::kLeader).empty())
    reason = fmt::format("no lease can be renewed while {} is unavailable", coordinator_->name);
  else if (renewal != nullptr && renewal->expires > scene.frame.time && !scene.is_running(holder))
    reason = fmt::format("the lease of {} still runs for {}", scene.name(holder),
                         phrase::duration(renewal->expires - scene.frame.time));
  else if (!scene.is_running(holder))
    reason = fmt::format("the others must wait until {} ends the lease of {}", coordinator_->name, scene.name(holder));
  scene.say(Rank::failing, fmt::format("No {} leads, because {}", group_.name, reason));
}

void CandidateCards::add_wakeups(const GroupScene& scene) const {
  const Record left = succession_.departure(scene.now);
  if (!exists(left)) return;
  std::vector<NodeId> woken;
  for (const NodeId node : group_.nodes)
    if (records_.latest({election::kCandidateWoken}, node, scene.now).id > left.id) woken.push_back(node);
  // With fewer than three standbys, a herd cannot be told from a queue.
  if (woken.empty() || group_.nodes.size() <= 3) return;
  for (const NodeId node : scene.with_role(woken, election::kFollower))
    scene.set_state(node, {"woken in vain", Ink::undecided});
  const std::string text = fmt::format("woke {} of {} candidates", woken.size(), group_.nodes.size() - 1);
  scene.content.groups[group_.name].parts.push_back(
      {.label = {"the failover " + text, woken.size() > 1 ? Ink::undecided : Ink::text}});
  scene.say(Rank::steady, fmt::format("The departure of {} {} for one lease", scene.name(left.node), text));
}

void CandidateCards::add_writes(const GroupScene& scene) const {
  const auto mark = [&](NodeId store, Text text) {
    if (const GroupSpec* group = system_.group_of(store)) add_to_group(scene, *group, {.label = std::move(text)});
  };
  if (const Record write = records_.latest({election::kLeaderWrote}, group_.nodes, scene.now); exists(write)) {
    const auto wrote = election::kLeaderWrote.of(write);
    mark(wrote.store, {fmt::format("last write: {}, token {}", scene.name(write.node), wrote.token)});
  }
  if (const Record write = records_.latest({election::kWriteFenced}, group_.nodes, scene.now); exists(write)) {
    const auto fenced = election::kWriteFenced.of(write);
    mark(fenced.store,
         {counted(records_.count(election::kWriteFenced, group_.nodes, scene.now), "stale write") + " rejected",
          Ink::good});
    scene.say_dated(Rank::steady,
                    fmt::format("A late write of {} was rejected at {}: its token {} is below {}",
                                scene.name(write.node), time_text(write.time), fenced.token, fenced.highest_token));
  }
  if (const Overwrite stale = overwrites_.at(scene.now); stale.count > 0) {
    const auto wrote = election::kLeaderWrote.of(stale.write);
    mark(wrote.store, {counted(stale.count, "stale write") + " accepted", Ink::refusing});
    scene.say_dated(Rank::loss,
                    fmt::format("The former leader {} overwrote newer data at {}: token {} was accepted after {}",
                                scene.name(stale.write.node), time_text(stale.write.time), wrote.token, stale.token));
  }
}

}  // namespace

std::unique_ptr<Contributor> candidate_cards(const RunInput& input, const GroupSpec& group) {
  const auto link = std::ranges::find(group.links, std::string_view("election.coordinator"), &Link::key);
  if (link != group.links.end()) return std::make_unique<CandidateCards>(input, group, link->to);
  if (is_program(*group.kind) || !view::kindShows(*group.kind, election::kKnownLeader)) return nullptr;
  return std::make_unique<CandidateCards>(input, group, nullptr);
}

}  // namespace orrery::scene::replicas
