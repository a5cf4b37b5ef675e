#include "run/ledger/key_history.h"

#include <map>
#include <utility>

namespace orrery::ledger {

std::optional<Lineage> KeyHistory::Branch::at(std::uint32_t depth) const {
  if (depth > folded_to && depth <= end()) return steps[depth - folded_to - 1].lineage;
  if (folded == nullptr) return std::nullopt;
  if (depth == base + 1) return folded->first;
  return depth == folded_to ? std::optional(folded->last) : std::nullopt;
}

std::int64_t KeyHistory::Branch::count_folded(std::uint32_t from, std::uint32_t to) const {
  from = std::max(from, base);
  to = std::min(to, folded_to);
  if (from >= to) return 0;
  const std::vector<std::uint32_t>& unacknowledged = folded->unacknowledged;
  return to - from - (std::ranges::upper_bound(unacknowledged, to) - std::ranges::upper_bound(unacknowledged, from));
}

std::uint32_t KeyHistory::branch_with(Lineage lineage) const {
  for (auto branch = static_cast<std::uint32_t>(branches_.size()); branch-- > 0;)
    if (branches_[branch].at(depth_of(lineage)) == lineage) return branch;
  return kNoBranch;
}

std::uint32_t KeyHistory::likely_branch(std::uint32_t depth) const {
  const auto count = static_cast<std::uint32_t>(branches_.size());
  for (std::uint32_t branch = count; branch-- > 0;)
    if (depth > branches_[branch].base && depth <= branches_[branch].folded_to) return branch;
  return count == 0 ? kNoBranch : count - 1;
}

std::optional<KeyHistory::Place> KeyHistory::add(Lineage lineage, const Write& write, bool is_new, bool overwrites) {
  if (branch_with(lineage) != kNoBranch) return std::nullopt;
  const std::uint32_t before = depth_of(lineage) - 1;
  std::uint32_t parent = kNoBranch;
  for (auto branch = static_cast<std::uint32_t>(branches_.size()); branch-- > 0 && parent == kNoBranch;)
    if (const auto known = branches_[branch].at(before); known && next_lineage(*known, write.operation) == lineage)
      parent = branch;
  if (!is_new && parent != kNoBranch && before < branches_[parent].folded_to) return std::nullopt;
  if (parent == kNoBranch && before > 0) {
    if (!is_new) return std::nullopt;
    parent = likely_branch(before);
  }
  if (parent == kNoBranch || branches_[parent].end() != before ||
      branches_[parent].steps.back().write.store != write.store) {
    branches_.push_back({.parent = parent, .base = before, .folded_to = before});
    parent = static_cast<std::uint32_t>(branches_.size() - 1);
  }
  Branch& branch = branches_[parent];
  if (folds_ && branch.steps.size() == kUnfolded) fold(branch);
  branch.steps.push_back({lineage, write, overwrites});
  return Place{parent, before + 1};
}

bool KeyHistory::precedes(Place first, Place second) const {
  for (; second.branch != kNoBranch; second = {branches_[second.branch].parent, branches_[second.branch].base})
    if (second.branch == first.branch) return first.depth <= second.depth;
  return false;
}

bool KeyHistory::includes(Lineage lineage, const Write& write) const {
  const Place row{branch_with(lineage), depth_of(lineage)};
  for (std::uint32_t number = 0; number < branches_.size(); ++number) {
    const Branch& branch = branches_[number];
    // A write without a name stands for the latest folded ones of its branch.
    const bool is_folded =
        branch.folded != nullptr && (write.operation == 0 ? branch.folded->invoked == write.invoked
                                                          : branch.folded->earliest.operation == write.operation);
    if (is_folded && precedes({number, branch.folded_to}, row)) return true;
    for (const Step& step : branch.steps)
      if (step.write.operation == write.operation && precedes({number, depth_of(step.lineage)}, row)) return true;
  }
  return false;
}

void KeyHistory::fold(Branch& branch) {
  if (branch.folded == nullptr) branch.folded = std::make_unique<Folded>(Folded{branch.steps.front().lineage});
  const auto end = branch.steps.begin() + kUnfolded / 2;
  for (auto step = branch.steps.begin(); step != end; ++step) {
    branch.folded->last = step->lineage;
    ++branch.folded_to;
    branch.folded->invoked = std::max(branch.folded->invoked, step->write.invoked);
    if (!step->write.is_acknowledged())
      branch.folded->unacknowledged.push_back(branch.folded_to);
    else if (!branch.folded->earliest.is_acknowledged())
      branch.folded->earliest = step->write;
  }
  branch.steps.erase(branch.steps.begin(), end);
}

void KeyHistory::acknowledge(Place place, const Write& write) {
  Branch& branch = branches_[place.branch];
  if (place.depth > branch.folded_to) {
    branch.steps[place.depth - branch.folded_to - 1].write = write;
    return;
  }
  branch.folded->unacknowledged.erase(std::ranges::lower_bound(branch.folded->unacknowledged, place.depth));
  if (!branch.folded->earliest.is_acknowledged()) branch.folded->earliest = write;
}

void KeyHistory::hold(Lineage lineage, Holding holding) {
  std::uint32_t depth = depth_of(lineage);
  std::uint32_t at = branch_with(lineage);
  if (at == kNoBranch) at = likely_branch(depth);
  for (; at != kNoBranch; at = branches_[at].parent) {
    Branch& branch = branches_[at];
    branch.pending_to = std::max(branch.pending_to, depth);
    if (holding == Holding::kept) branch.kept_to = std::max(branch.kept_to, depth);
    depth = std::min(depth, branch.base);
  }
}

void KeyHistory::hold_overwritten() {
  if (!has_branches()) return;
  std::multimap<OperationNumber, std::pair<NodeId, Holding>> held;
  for (const Branch& branch : branches_)
    for (const Step& step : branch.steps)
      if (const Holding holding = branch.holding_at(depth_of(step.lineage)); holding != Holding::lost)
        held.emplace(step.write.operation, std::pair(step.write.store, holding));
  for (const Branch& branch : branches_)
    for (const Step& step : branch.steps)
      for (auto [one, end] = held.equal_range(step.write.operation); step.overwrites && one != end; ++one)
        if (one->second.first != step.write.store) hold(step.lineage, one->second.second);
}

void KeyHistory::for_each_missing(const MissingVisitor& visit) const {
  if (std::ranges::all_of(branches_, [](const Branch& branch) { return branch.kept_to >= branch.end(); })) return;
  std::map<OperationNumber, Holding> best;
  for (const Branch& branch : branches_)
    for (const Step& step : branch.steps) {
      Holding& holding = best[step.write.operation];
      holding = std::max(holding, branch.holding_at(depth_of(step.lineage)));
    }
  for (const Branch& branch : branches_) {
    if (const std::int64_t count = branch.count_folded(branch.kept_to, branch.pending_to); count > 0)
      visit(branch.folded->earliest, count, Holding::pending);
    if (const std::int64_t count = branch.count_folded(branch.pending_to, branch.folded_to); count > 0) {
      // After a rollback into the folded writes, the first that is lost has no name any more.
      Write first = branch.folded->earliest;
      if (branch.count_folded(branch.base, branch.pending_to) > 0)
        first = {.store = first.store,
                 .key = first.key,
                 .invoked = branch.folded->invoked,
                 .acknowledged = branch.folded->invoked};
      visit(first, count, Holding::lost);
    }
    for (const Step& step : branch.steps)
      if (const Holding holding = best[step.write.operation]; step.write.is_acknowledged() && holding != Holding::kept)
        visit(step.write, 1, holding);
  }
}

void StampHistory::add(std::int64_t timestamp, const Write& write, bool is_deletion,
                       std::vector<std::int64_t> retries) {
  const auto later = std::ranges::upper_bound(stamps_, timestamp, {}, &Stamp::timestamp);
  const bool is_shadowed =
      std::any_of(later, stamps_.end(), [&](const Stamp& stamp) { return stamp.write.acknowledged < write.invoked; });
  std::vector<Stamp>& stamps = is_shadowed ? shadowed_ : stamps_;
  stamps.insert(is_shadowed ? shadowed_.end() : later, {timestamp, write, is_deletion, std::move(retries)});
  if (stamps.size() <= kUnfolded) return;
  const auto end = stamps.begin() + kUnfolded / 2;
  for (auto stamp = stamps.begin() + 1; stamp != end; ++stamp) stamps.front().count += stamp->count;
  stamps.erase(stamps.begin() + 1, end);
}

void StampHistory::add_retry(OperationNumber operation, std::int64_t timestamp) {
  for (std::vector<Stamp>* stamps : {&stamps_, &lost_, &shadowed_})
    for (Stamp& stamp : *stamps)
      if (stamp.write.operation == operation) stamp.retries.push_back(timestamp);
}

void StampHistory::end_audit() {
  const std::int64_t held = std::exchange(held_, 0);
  kept_to_ = std::exchange(served_, 0);
  // A deletion whose tombstone is purged leaves no row.
  if (held == 0 && !stamps_.empty() && stamps_.back().is_deletion) {
    kept_to_ = stamps_.back().timestamp;
    return;
  }
  const auto later = std::ranges::upper_bound(stamps_, held, {}, &Stamp::timestamp);
  lost_.insert(lost_.end(), later, stamps_.end());
  stamps_.erase(later, stamps_.end());
  // A replica has the write after all, possibly from another attempt.
  for (std::vector<Stamp>* missing : {&lost_, &shadowed_}) {
    const auto found = std::ranges::find_if(*missing, [&](const Stamp& stamp) {
      return stamp.timestamp == held || std::ranges::count(stamp.retries, held) > 0;
    });
    if (found == missing->end()) continue;
    found->retries.push_back(std::exchange(found->timestamp, held));
    stamps_.push_back(*found);
    missing->erase(found);
  }
}

void StampHistory::for_each_missing(const MissingVisitor& visit) const {
  for (const Stamp& stamp : lost_) visit(stamp.write, stamp.count, Holding::lost);
  for (const Stamp& stamp : stamps_)
    if (stamp.timestamp > kept_to_) visit(stamp.write, stamp.count, Holding::pending);
}

void StampHistory::for_each_shadowed(const MissingVisitor& visit) const {
  for (const Stamp& stamp : shadowed_) visit(stamp.write, stamp.count, Holding::lost);
}

}  // namespace orrery::ledger
