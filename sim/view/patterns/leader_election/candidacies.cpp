#include "view/patterns/leader_election/candidacies.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "parts/election/candidate_events.h"
#include "patterns/leader_election/classic/classic_events.h"
#include "run/state_text.h"

namespace orrery::view {

namespace {

constexpr std::size_t kMostNamed = 5;

template <class Text>
std::string namedList(const std::vector<NodeId>& nodes, const Text& textOf) {
  std::vector<std::string> names;
  names.reserve(kMostNamed + 1);
  for (std::size_t i = 0; i < std::min(nodes.size(), kMostNamed); ++i) names.push_back(textOf(nodes[i]));
  if (nodes.size() > kMostNamed) names.push_back(fmt::format("{} more", nodes.size() - kMostNamed));
  return fmt::format("{}", fmt::join(names, ", "));
}

}  // namespace

const LeaseRenewal* CandidateLease::renewalAt(Instant time) const {
  const auto later =
      std::partition_point(renewals.begin(), renewals.end(), [&](const LeaseRenewal& one) { return one.time <= time; });
  return later == renewals.begin() || ended <= time ? nullptr : &*std::prev(later);
}

Candidacies::Candidacies(const run_file::RunFile& file, const Ribbons& roles, const Outages& outages)
    : file_(file),
      roles_(roles),
      outages_(outages),
      tokens_(file, election::kFencingToken.id()),
      knownLeaders_(file, election::kKnownLeader.id()),
      feed_(file,
            {election::kLeaseRenewed, election::kLeaseExtended, election::kLeaseEnded, election::kCandidateQueued},
            {RecordKind::crashed}, {kRoleField}),
      granted_(file.info().nodes.size()),
      ownLeases_(granted_.size()) {
  update();
}

void Candidacies::update() {
  tokens_.update();
  knownLeaders_.update();
  feed_.read_all([this](const run_file::Event& event) {
    if (index(event.record.node) >= granted_.size()) return;
    event.record.kind == RecordKind::event ? followLease(event.record) : followRole(event.record);
  });
  findContests();
}

void Candidacies::followLease(const Record& record) {
  const auto renewal = [&](Duration left) {
    const Duration most = Duration::nanoseconds(Instant::max().nanoseconds() - record.time.nanoseconds());
    return LeaseRenewal{record.time, record.time + std::clamp(left, Duration(), most), record.id};
  };
  const auto isNode = [&](NodeId node) { return index(node) < granted_.size(); };
  if (const auto renewed = election::kLeaseRenewed.in(record)) {
    ownLeases_[index(record.node)].renewals.push_back(renewal(renewed->expires_in));
  } else if (const auto extended = election::kLeaseExtended.in(record); extended && isNode(extended->owner)) {
    granted_[index(extended->owner)][extended->lease].renewals.push_back(renewal(extended->expires_in));
  } else if (const auto ended = election::kLeaseEnded.in(record); ended && isNode(ended->owner)) {
    CandidateLease& lease = granted_[index(ended->owner)][ended->lease];
    lease.ended = std::min(lease.ended, record.time);
    lease.hasExpired = ended->has_expired;
  } else if (const auto queued = election::kCandidateQueued.in(record)) {
    CandidateLease& lease = granted_[index(record.node)][queued->lease];
    lease.queued = std::min(lease.queued, record.time);
    lease.position = queued->revision;
  }
}

void Candidacies::followRole(const Record& record) {
  const std::string& group = file_.info().nodes[index(record.node)].group;
  const std::optional<LeaderHistory::Period> ended = leaders_[group].follow(record, election::kLeader);
  if (!ended) return;
  std::vector<Contest::Overlap>& overlaps = splitBrains_[group];
  if (ended->leaders == 1 && leaders_[group].leaders().size() > 1) overlaps.push_back({record.time, Instant::max()});
  if (ended->leaders < 2 || leaders_[group].leaders().size() > 1) return;
  overlaps.back().to = record.time;
  // A handover within one instant is no split brain.
  if (overlaps.back().from == record.time) overlaps.pop_back();
}

void Candidacies::findContests() {
  contests_.clear();
  for (std::uint32_t i = 0; i < file_.info().nodes.size(); ++i) {
    const NodeId node{i};
    if (tokens_.of(node).empty() && knownLeaders_.of(node).empty()) continue;
    const std::string& group = file_.info().nodes[i].group;
    auto contest =
        std::find_if(contests_.begin(), contests_.end(), [&](const Contest& one) { return one.name == group; });
    if (contest == contests_.end()) contest = contests_.insert(contest, {group, {}, splitBrains_[group]});
    contest->nodes.push_back(node);
  }
}

std::vector<const CandidateLease*> Candidacies::leasesOf(NodeId node) const {
  std::vector<const CandidateLease*> leases;
  // The node may hold other leases, which have nothing to do with the election.
  for (const auto& [id, lease] : granted_[index(node)])
    if (lease.queued != Instant::max() && !lease.renewals.empty()) leases.push_back(&lease);
  std::sort(leases.begin(), leases.end(), [](const auto* a, const auto* b) { return a->queued < b->queued; });
  if (leases.empty() && !ownLeases_[index(node)].renewals.empty()) leases.push_back(&ownLeases_[index(node)]);
  return leases;
}

const LeaseRenewal* Candidacies::renewalAt(NodeId node, Instant time) const {
  const LeaseRenewal* newest = nullptr;
  for (const CandidateLease* lease : leasesOf(node))
    if (const LeaseRenewal* renewal = lease->renewalAt(time)) newest = renewal;
  return newest;
}

std::vector<NodeId> Candidacies::leadersAt(const Contest& contest, Instant time) const {
  std::vector<NodeId> leaders;
  for (const NodeId node : contest.nodes)
    if (const RibbonPiece* role = pieceAt(roles_.of(node), time);
        role != nullptr && role->standing == Standing::in_charge)
      leaders.push_back(node);
  return leaders;
}

std::vector<NodeId> Candidacies::queueAt(const Contest& contest, Instant time) const {
  std::multimap<std::int64_t, NodeId> byPosition;
  for (const NodeId node : contest.nodes)
    for (const auto& [id, lease] : granted_[index(node)])
      if (lease.queued <= time && time < lease.ended) byPosition.emplace(lease.position, node);
  std::vector<NodeId> queue;
  queue.reserve(byPosition.size());
  for (const auto& [position, node] : byPosition) queue.push_back(node);
  return queue;
}

bool Candidacies::isPaused(NodeId node, Instant time) const {
  const std::vector<Outage>& outages = outages_.of(node);
  return std::any_of(outages.begin(), outages.end(), [&](const Outage& one) {
    return one.kind == Outage::Kind::paused && one.from <= time && time < one.to;
  });
}

std::string Candidacies::roleText(NodeId node, Instant time) const {
  const RibbonPiece* role = pieceAt(roles_.of(node), time);
  if (role == nullptr) return "down";
  std::string text = state_text(file_.info(), role->value, role->type);
  if (const RibbonPiece* token = pieceAt(tokens_.of(node), time); token != nullptr && token->value > 0)
    text += fmt::format(", token {}", token->value);
  return text;
}

std::string Candidacies::leaseText(NodeId node, Instant time) const {
  if (const LeaseRenewal* renewal = renewalAt(node, time)) {
    const double left = static_cast<double>((renewal->expires - time).nanoseconds()) / 1e9;
    if (left > 0) return fmt::format("{:.{}f} s left", left, left < 10 ? 2 : 1);
    // Only a coordinator that has a quorum can end a lease.
    return granted_[index(node)].empty() ? "expired" : "overdue";
  }
  std::string text;
  for (const CandidateLease* lease : leasesOf(node))
    if (lease->ended <= time) text = lease->hasExpired ? "expired" : "released";
  return text;
}

std::string Candidacies::leadersText(const Contest& contest, Instant time) const {
  const std::vector<NodeId> leaders = leadersAt(contest, time);
  if (leaders.empty()) return fmt::format("No node of {} believes that it leads", contest.name);
  const std::string names = namedList(leaders, [&](NodeId node) {
    std::vector<std::string> facts;
    if (const RibbonPiece* token = pieceAt(tokens_.of(node), time))
      facts.push_back(fmt::format("token {}", token->value));
    if (const std::string lease = leaseText(node, time); !lease.empty()) facts.push_back("lease " + lease);
    if (isPaused(node, time)) facts.emplace_back("paused");
    const std::string name(file_.node_name(node));
    return facts.empty() ? name : fmt::format("{} ({})", name, fmt::join(facts, ", "));
  });
  return leaders.size() == 1 ? "Leader: " + names : fmt::format("Split brain, {} leaders: {}", leaders.size(), names);
}

std::string Candidacies::queueText(const Contest& contest, Instant time) const {
  const bool hasQueue = std::any_of(contest.nodes.begin(), contest.nodes.end(),
                                    [this](NodeId node) { return !granted_[index(node)].empty(); });
  if (!hasQueue) return {};
  const std::vector<NodeId> queue = queueAt(contest, time);
  if (queue.empty()) return "Queue: empty";
  int place = 0;
  return "Queue: " + namedList(queue, [&](NodeId node) {
           return fmt::format("#{} {}{}", ++place, file_.node_name(node),
                              pieceAt(roles_.of(node), time) == nullptr ? " (down)" : "");
         });
}

}  // namespace orrery::view
