#include "run/ledger/copies.h"

#include <algorithm>
#include <tuple>

namespace orrery::ledger {

namespace {

// Changes whose number matters. An attempt that follows a rollback has the idempotency key of the first.
std::size_t count_amounts(std::span<const Change* const> changes, bool with_repeated) {
  std::set<IdempotencyKey> effects;
  for (const Change* change : changes)
    if (with_repeated || !change->is_repeated) effects.insert(change->effect);
  return effects.size();
}

}  // namespace

void Copies::add(Flow& flow, Change change, bool is_effective) {
  Row& row = rows_.all[rows_.number_of(change.account, change.key)];
  row.last.key = change.key;
  change.increment =
      static_cast<std::int64_t>(static_cast<std::uint64_t>(change.value) - static_cast<std::uint64_t>(row.last.value));
  // The copy of a repetition is one too.
  const std::optional<Trigger>& event = flow.hops[change.hop].event;
  const std::int64_t version =
      event && !is_view(*topology_[change.account].group->kind) ? event->version : change.version;
  for (const Change& one : flow.changes)
    change.is_repeated |= one.is_repeated && one.key == change.key && one.version == version &&
                          one.account != change.account && topology_.feeds(one.account, change.account);
  // The instances of a view, and its replays, make one change.
  const auto is_known = [&](const Change& one) {
    return one.account == change.account && one.key == change.key && one.effect == change.effect &&
           one.version == change.version;
  };
  const auto known = is_view(*topology_[change.account].group->kind) ? std::ranges::find_if(flow.changes, is_known)
                                                                     : flow.changes.end();
  if (known == flow.changes.end())
    flow.changes.push_back(change);
  else if (is_effective)
    known->sequence = change.sequence;
  if (!is_effective) return;
  if (change.form == Change::Form::overwrite) {
    row.overwritten = change.sequence;
    row.sharings.clear();
    row.single_write = 0;
    row.has_gap = row.has_repetition = false;
  } else {
    row.has_gap = row.has_gap || (change.lineage != 0 && depth_of(change.lineage) != depth_of(row.last.lineage) + 1);
  }
  if (std::ranges::count(flow.intended, change.account) == 0) row.single_write = change.sequence;
  row.has_repetition = row.has_repetition || change.is_repeated;
  row.last = change;
  row.rank = {};
  if (!flow.is_partial()) row.unreplayed = change.value;
}

// A key-value event has the new value, so a later `put` of it copies an increment too.
bool Copies::is_same(const Flow& flow, const Change& first, const Change& second) const {
  if (!first.is_certain || !second.is_certain) return false;
  if (first.form != Change::Form::transition && second.form == Change::Form::overwrite)
    return first.value == second.value;
  if (first.what != second.what) return false;
  if (first.form == Change::Form::transition) return first.value == second.value;
  return first.increment == second.increment ||
         (flow.hops[first.hop].value == flow.hops[second.hop].value && !topology_[first.account].gets_set_values &&
          !topology_[second.account].gets_set_values);
}

void Copies::conclude(const Flow& flow) {
  boost::container::small_vector<const Change*, 8> sorted;
  for (const Change& change : flow.changes) sorted.push_back(&change);
  std::ranges::sort(sorted, {}, [](const Change* change) { return std::tuple(change->key, change->account, change); });
  boost::container::small_vector<Changes, 4> of_key;
  for (std::size_t from = 0, to = 1; to <= sorted.size(); ++to) {
    const bool ends_key = to == sorted.size() || sorted[to]->key != sorted[from]->key;
    if (!ends_key && sorted[to]->account == sorted[from]->account) continue;
    of_key.emplace_back(&sorted[from], to - from);
    from = to;
    if (!ends_key) continue;
    for (const Changes own : of_key) conclude(flow, own, {of_key.data(), of_key.size()});
    of_key.clear();
  }
}

void Copies::conclude(const Flow& flow, Changes own, std::span<const Changes> of_key) {
  const Change& first = *own.front();
  Sharing sharing{.intended = {flow.intended.begin(), flow.intended.end()},
                  .obstacles = flow.obstacles,
                  .has_failed = !flow.is_acknowledged() || flow.has_undo,
                  .is_partial = flow.is_partial(),
                  .is_transition = first.form == Change::Form::transition};
  // Whether each of the changes has its equal among the others, and whether any has.
  const auto match = [&](Changes changes, Changes others) {
    bool all = true, any = false;
    for (const Change* change : changes) {
      const bool has_equal = std::ranges::any_of(others, [&](const Change* other) {
        return is_same(flow, *std::min(change, other), *std::max(change, other));
      });
      all = all && (has_equal || !change->is_certain);
      any = any || has_equal;
    }
    return std::pair(all && any, any);
  };
  for (const Changes other : of_key) {
    const std::uint32_t account = other.front()->account;
    if (account == first.account) continue;
    const auto [has_all, has_any] = match(own, other);
    if (!has_any) continue;
    const bool has_equal_amounts = own.size() == other.size() || own.back()->form == Change::Form::overwrite ||
                                   other.back()->form == Change::Form::overwrite ||
                                   count_amounts(own, false) == count_amounts(other, false) ||
                                   count_amounts(own, true) == count_amounts(other, true);
    (has_all && has_equal_amounts && match(other, own).first ? sharing.shared : sharing.partly_shared)
        .push_back(account);
    if (other.front() < &first) ++behind_[{first.account, account}];
  }
  if (std::ranges::count(flow.intended, first.account) == 0) sharing.intended.clear();
  for (const std::uint32_t account : sharing.intended)
    if (account != first.account && sharing.shared.empty()) ++behind_[{account, first.account}];

  const Hop& root = flow.hops.front();
  const std::int64_t of_writer = sharing.of_writer =
      idempotency_key(first.account, topology_.index_of(flow.hops[first.hop].caller));
  sharing.sort = flow.is_partial() ? of_writer
                                   : Digest()
                                         .add(of_writer)
                                         .add(topology_.index_of(root.caller))
                                         .add(static_cast<std::int64_t>(root.write.name))
                                         .value();
  const bool is_unhindered =
      std::ranges::all_of(flow.obstacles, [](const Obstacle& one) { return one.anomaly == Anomaly::not_isolated; });
  if (is_unhindered && !sharing.has_failed && !sharing.is_partial)
    for (const std::int64_t sort : {of_writer, sharing.sort}) {
      AccountSet& always = always_shared_.try_emplace(sort, sharing.shared).first->second;
      const auto is_missed = [&](std::uint32_t account) {
        return std::ranges::count(sharing.shared, account) + std::ranges::count(sharing.intended, account) == 0;
      };
      always.erase(std::remove_if(always.begin(), always.end(), is_missed), always.end());
    }

  Row& row = rows_.all[rows_.number_of(first.account, first.key)];
  for (const Change* change : own) rank(flow, *change, row);
  if (std::ranges::none_of(own, [&](const Change* change) { return change->sequence >= row.overwritten; })) return;
  const Sharing* stored = &*sharings_.insert(std::move(sharing)).first;
  if (std::ranges::count(row.sharings, stored) == 0) row.sharings.push_back(stored);
}

// The event of a partial flow is older than any other.
void Copies::rank(const Flow& flow, const Change& change, Row& row) const {
  const std::optional<Trigger> event = is_view(*topology_[change.account].group->kind)
                                           ? Trigger{change.account, change.key, change.version}
                                           : flow.hops[change.hop].event;
  if (!event || event->key != change.key || change.form != Change::Form::overwrite || !change.is_certain) return;
  const Change* source = nullptr;
  for (const Change& one : std::span(flow.changes.data(), &change))
    if (one.key == event->key && one.version == event->version && one.lineage != 0 && one.account != change.account &&
        (source == nullptr || topology_.feeds(one.account, event->consumer)))
      source = &one;
  const Row::Rank rank = source == nullptr
                             ? Row::Rank{kNoNode, flow.begun, flow.acknowledged}
                             : Row::Rank{topology_.replica_set_of(source->node), source->sequence, source->sequence};
  if (change.sequence == row.last.sequence) row.rank = rank;
  if (rank.from == 0 || rank.from < row.newest.from) return;
  row.newest = rank;
  row.newest_value = change.value;
  row.newest_source = source != nullptr ? source->account : topology_.index_of(flow.hops.front().caller);
}

bool Copies::leads(std::uint32_t first, std::uint32_t second) const {
  const auto ahead = behind_.find({second, first}), behind = behind_.find({first, second});
  return ahead != behind_.end() &&
         (behind == behind_.end() || std::pair(ahead->second, second) > std::pair(behind->second, first));
}

AccountSet Copies::sources_of(std::uint32_t account) const {
  AccountSet sources;
  for (auto pair = behind_.lower_bound({account, 0}); pair != behind_.end() && pair->first.first == account; ++pair)
    if (leads(pair->first.second, account)) sources.push_back(pair->first.second);
  return sources;
}

bool Copies::is_meant_for(const Sharing& sharing, std::uint32_t account) const {
  auto always = always_shared_.find(sharing.sort);
  // If no flow of the sort has ever got through, a failed call on the way to the store shows that this one tried.
  // So does a loss that is counted for the store. A copy of an account or order needs all of its transitions.
  const auto is_attempt = [&](const Obstacle& one) {
    if (one.anomaly == Anomaly::lost) return one.account == account;
    return (one.anomaly == Anomaly::refused || one.anomaly == Anomaly::ignored) &&
           topology_.feeds(one.account, account);
  };
  if (always == always_shared_.end() && (sharing.is_transition || std::ranges::any_of(sharing.obstacles, is_attempt)))
    always = always_shared_.find(sharing.of_writer);
  return std::ranges::count(sharing.intended, account) > 0 ||
         std::ranges::count(always != always_shared_.end() ? always->second : sharing.partly_shared, account) > 0;
}

}  // namespace orrery::ledger
