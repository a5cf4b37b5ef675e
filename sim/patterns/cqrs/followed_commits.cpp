#include "patterns/cqrs/followed_commits.h"

#include <algorithm>
#include <utility>

#include "base/core/check.h"

namespace orrery {

void FollowedCommits::on_start(const RunInfo& info) {
  history_.on_start(info.nodes);
  origins_.resize(info.nodes.size());
  relayed_.resize(info.nodes.size(), kNoNode);
}

CommitHistory::Update FollowedCommits::take(const Record& record) {
  if (record.kind != RecordKind::event && record.kind != RecordKind::restarted) return {};
  if (const auto fed = cqrs::kFedBy.in(record); fed && !fed->is_broker)
    origins_[index(record.node)].insert(fed->origin);
  if (const auto relay = cqrs::kRelayBegan.in(record)) relayed_[index(record.node)] = first_of_group(relay->store);
  return history_.follow(record);
}

const Commit* FollowedCommits::find(NodeId view, const cqrs::Projected& change, const FateOf& fate_of) const {
  NodeId sender = kNoNode;
  if (index(change.source) < origins_.size()) {
    if (const Commit* own = history_.find(change.source, change.key, change.version)) return own;
    sender = first_of_group(change.source);
  }
  const auto fate = [&](const Commit& commit) { return fate_of ? fate_of(commit) : Fate::applied; };
  const auto replaces = [&](const Commit& later, const Commit& earlier) {
    const Fate before = fate(earlier);
    return fate(later) < before || (before == Fate::applied && later.time > earlier.time);
  };
  const Commit* best = nullptr;
  for (std::uint32_t at = history_.index_of(change.key, change.version); at != kNoCommit; at = all()[at].twin) {
    const Commit& commit = all()[at];
    const NodeId group = first_of_group(commit.store);
    if (commit.is_erased() || (group != sender && !origins_of(view).contains(group))) continue;
    if (best == nullptr || replaces(commit, *best)) best = &commit;
  }
  return best;
}

const Commit* FollowedCommits::find(NodeId reader, OperationNumber operation, std::int64_t key,
                                    std::int64_t version) const {
  const auto rank = [&](const Commit& commit) { return std::pair(commit.origin.operation == operation, commit.time); };
  const Commit* best = nullptr;
  for (std::uint32_t at = history_.index_of(key, version); at != kNoCommit; at = all()[at].twin) {
    const Commit& commit = all()[at];
    const NodeId group = first_of_group(commit.store);
    if (commit.is_erased() || (group != relayed_[index(reader)] && !origins_of(reader).contains(group))) continue;
    if (best == nullptr || rank(commit) > rank(*best)) best = &commit;
  }
  return best;
}

bool ReaderProgress::finish(const Item& item) {
  ORRERY_CHECK(item.rank >= 0, "a rank that is not negative");
  std::int64_t& highest = ranks_[item.origin];
  highest = std::max(highest, item.rank);
  if (item.number >= is_finished_.size()) is_finished_.resize(2 * item.number + 1);
  if (is_finished_[item.number]) return false;
  is_finished_[item.number] = true;
  return true;
}

FollowedCommits::Fate ReaderProgress::fate_of(const Item& item) const {
  using enum FollowedCommits::Fate;
  if (item.number < is_finished_.size() && is_finished_[item.number]) return applied;
  const auto highest = ranks_.find(item.origin);
  return highest == ranks_.end() || item.rank > highest->second ? pending : missed;
}

}  // namespace orrery
