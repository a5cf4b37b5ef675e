#include "run/ledger/differences.h"

#include <algorithm>

#include <fmt/format.h>

#include "parts/kit/story_clock.h"

namespace orrery::ledger {

namespace {

// By Anomaly. Each follows the copy's name, and its argument is the source.
constexpr std::string_view kReasons[] = {
    "or {} missed a write, because a handler ignores a failure or refusal",
    "or {} missed a write, because its event was set aside",
    "is written by sagas without isolation from each other",
    "or {} lacks a write that was lost, or rolled back after the other had it",
    "or {} refused a write that the other accepted, as when an event overtakes an earlier one",
    "or {} applied a write again",
    "or {} missed its part of a dual write",
    "applied the writes of the key in another order than {}"};
constexpr std::string_view kUnmirroredReason = "lacks a write that went only to {}";

class KeyComparison {
 public:
  KeyComparison(Book& book, const Findings& findings, const Copies& copies, const Mirrors& mirrors, std::int64_t key)
      : book_(book), topology_(book.topology), findings_(findings), copies_(copies), mirrors_(mirrors), key_(key) {}

  // With the first of the sources whose row is comparable. Without any, with the order of the row's events.
  void compare(std::uint32_t copy, const AccountSet& sources, const RunInfo& info) {
    std::optional<std::uint32_t> source;
    for (const std::uint32_t other : sources)
      if ((!source || copies_.leads(other, *source)) && reason(copy, other) &&
          (!is_stale(other) || topology_.feeds(other, copy)))
        source = other;
    const Row* own = row(copy);
    const bool has_order = own != nullptr && own->newest.from != 0;
    if ((!source && !has_order) || !is_settled(copy)) return;
    if (!source || (is_stale(copy) && own->newest_source != *source && !topology_.feeds(*source, copy))) {
      ++book_.accounts[copy].compared;
      if (is_stale(copy))
        add(copy, own->newest_source, has_saga(copy, own->newest_source) ? Anomaly::not_isolated : Anomaly::reordered,
            own->last.value, own->newest_value, info);
      return;
    }
    // Rows that began with different balances agree if they have changed by the same amount.
    const std::int64_t offset = initial(copy) - initial(*source);
    const Audit::Value wanted = value(*source, 0), found = value(copy, wanted.value_or(0) + offset);
    if (!wanted || !found || !is_settled(*source) || is_repaired(copy, *source)) return;
    const bool differs = *found != *wanted + offset && !is_left_behind(copy, *source) && !is_left_behind(*source, copy);
    // Whichever store usually leads, an unmirrored write is missing from the one that did not get it.
    const bool is_reversed = differs && !reason_in_flows(copy, *source) && is_behind(*source, copy);
    ++book_.accounts[is_reversed ? *source : copy].compared;
    if (is_reversed)
      add(*source, copy, Anomaly::half_written, *wanted, *found, info);
    else if (differs)
      add(copy, *source, reason(copy, *source).value_or(Anomaly::reordered), *found, *wanted, info);
  }

 private:
  std::int64_t initial(std::uint32_t account) const { return topology_[account].initial_value; }
  const Row* row(std::uint32_t account) const {
    const std::uint32_t* number = copies_.rows().find(account, key_);
    return number != nullptr ? &copies_.rows().all[*number] : nullptr;
  }
  std::span<const Sharing* const> sharings(std::uint32_t account) const {
    const Row* own = row(account);
    return own != nullptr ? std::span(own->sharings.data(), own->sharings.size()) : std::span<const Sharing* const>();
  }
  const Findings::Held* held(std::uint32_t account) const {
    return findings_.rows[account].find(static_cast<std::uint64_t>(key_));
  }

  // Among the instances of a view, one that does not show `usual` counts.
  Audit::Value value(std::uint32_t account, std::int64_t usual) const {
    if (findings_.silent.contains(account)) return std::nullopt;
    if (!is_view(*topology_[account].group->kind))
      return held(account) == nullptr      ? initial(account)
             : held(account)->is_ambiguous ? std::nullopt
                                           : held(account)->value;
    if (topology_[account].is_paired) usual = 0;
    Audit::Value shown;
    for (auto [view, end] = findings_.views.equal_range(account); view != end; ++view)
      if (const Audit::Value one = view->second(key_); one && shown.value_or(usual) == usual) shown = one;
    return shown;
  }

  bool is_settled(std::uint32_t account) const {
    for (auto one = findings_.unsettled.lower_bound({key_, 0}); one != findings_.unsettled.end() && one->first == key_;
         ++one)
      if (topology_.feeds(one->second, account)) return false;
    return true;
  }

  bool is_repaired(std::uint32_t copy, std::uint32_t source) const {
    return std::ranges::any_of(findings_.repairs, [&](const Findings::Repair& repair) {
      return key_ < repair.end && topology_.feeds(repair.account, copy) && topology_.feeds(repair.account, source) &&
             (!repair.only_absent || held(copy) == nullptr || held(source) == nullptr) &&
             value(copy, 0) != value(source, 0);
    });
  }

  bool is_behind(std::uint32_t account, std::uint32_t other) const {
    return row(other) != nullptr &&
           (row(account) == nullptr || row(account)->last.sequence < row(other)->last.sequence);
  }

  // A store that is no longer in use may lack the later writes of the other.
  bool is_left_behind(std::uint32_t account, std::uint32_t other) const {
    const Mirror* mirror = mirrors_.find(account, other, key_);
    return mirror != nullptr && mirror->has_left(account) && is_behind(account, other);
  }

  // Only one of the stores was meant to get a write, at a time when they were to agree.
  bool is_unmirrored(std::uint32_t copy, std::uint32_t source) const {
    const Mirror* mirror = mirrors_.find(copy, source, key_);
    const auto has_single_write = [&](std::uint32_t account) {
      return row(account) != nullptr && row(account)->single_write != 0 && mirror->covers(row(account)->single_write);
    };
    return mirror != nullptr && (has_single_write(copy) || has_single_write(source));
  }

  // The row has the value of an event that precedes another one which it has had.
  bool is_stale(std::uint32_t account) const {
    const Row* own = row(account);
    return own != nullptr && own->rank.to < own->newest.from && own->last.value != own->newest_value &&
           (own->rank.to == 0 ? own->last.value != own->unreplayed : own->rank.source == own->newest.source) &&
           value(account, own->newest_value) == own->last.value;
  }

  // The store has applied a write that it no longer has.
  bool is_erased(std::uint32_t account) const {
    const Row* own = row(account);
    if (own == nullptr) return false;
    if (is_view(*topology_[account].group->kind)) return book_.accounts[account].lost > 0;
    return own->has_gap || held(account) == nullptr ||
           (own->last.lineage != 0 ? held(account)->lineage != own->last.lineage
                                   : held(account)->value != own->last.value);
  }

  // A saga writes the copy, and not only by way of the source.
  bool has_saga(std::uint32_t copy, std::uint32_t source) const {
    for (const std::uint32_t account : {copy, source})
      for (const Sharing* sharing : sharings(account))
        for (const auto& [group, anomaly] : sharing->obstacles)
          if (anomaly == Anomaly::not_isolated && topology_.feeds(group, copy) &&
              (!topology_.feeds(source, copy) || topology_.feeds(source, group)))
            return true;
    return false;
  }

  // Why the flow has not made its changes in `lacking`. Nothing if it was not to: a refusal by a third group, or a saga
  // that follows the store, decides that.
  std::optional<Anomaly> obstacle(const Sharing& sharing, std::uint32_t having, std::uint32_t lacking) const {
    if (!copies_.is_meant_for(sharing, lacking)) return std::nullopt;
    std::optional<Anomaly> found;
    for (const auto& [group, anomaly] : sharing.obstacles) {
      const bool is_upstream =
          topology_.feeds(group, lacking) ||
          (std::ranges::count(sharing.partly_shared, lacking) > 0 && topology_.feeds(group, having));
      if (anomaly == Anomaly::refused
              ? !is_upstream
              : anomaly == Anomaly::not_isolated && is_upstream && topology_.feeds(having, group))
        return std::nullopt;
      if (is_upstream && anomaly != Anomaly::not_isolated) found = std::min(found.value_or(anomaly), anomaly);
    }
    if (found) return found;
    if (sharing.is_partial) return Anomaly::repeated;
    return sharing.has_failed || !sharing.intended.empty() ? std::optional(Anomaly::half_written) : std::nullopt;
  }

  // What would explain a difference; nothing if the rows are not copies of each other.
  std::optional<Anomaly> reason(std::uint32_t copy, std::uint32_t source) const {
    if (const std::optional<Anomaly> found = reason_in_flows(copy, source)) return found;
    return is_unmirrored(copy, source) ? std::optional(Anomaly::half_written) : std::nullopt;
  }

  // The same, if the flows that wrote the rows show that they are copies.
  std::optional<Anomaly> reason_in_flows(std::uint32_t copy, std::uint32_t source) const {
    if (row(copy) == nullptr && row(source) == nullptr) return std::nullopt;
    std::optional<Anomaly> worst;
    for (const auto& [having, lacking] : {std::pair(copy, source), std::pair(source, copy)}) {
      for (const Sharing* sharing : sharings(having)) {
        if (std::ranges::count(sharing->shared, lacking) > 0) continue;
        const std::optional<Anomaly> found = obstacle(*sharing, having, lacking);
        if (!found) return std::nullopt;
        worst = std::max(worst, found);
      }
      if (is_erased(having)) worst = std::max(worst, std::optional(Anomaly::lost));
    }
    if (has_saga(copy, source)) return Anomaly::not_isolated;
    const auto is_repeated = [&](std::uint32_t account) {
      return row(account) != nullptr && row(account)->has_repetition;
    };
    return worst.value_or(is_repeated(copy) || is_repeated(source) ? Anomaly::repeated : Anomaly::reordered);
  }

  // The causes of the later of the two last changes lead to the difference.
  void add(std::uint32_t copy, std::uint32_t source, Anomaly anomaly, std::int64_t found, std::int64_t wanted,
           const RunInfo& info) {
    const Row *own = row(copy), *other = row(source);
    const Change& last =
        (own == nullptr || (other != nullptr && other->last.sequence > own->last.sequence) ? other : own)->last;
    DataAccount& account = book_.accounts[copy];
    DataAnomaly* first = count_anomaly(account.differences, anomaly, last.time);
    if (first == nullptr) return;
    first->place = account.group;
    first->operation = last.operation;
    first->key = key_;
    first->record = last.record;
    first->source = book_.accounts[source].group;
    first->value = found;
    first->source_value = wanted;
    first->is_chosen = anomaly < Anomaly::lost;
    first->text = fmt::format(
        "key {} is {} in {}, but {} {} {}", key_, found, account.group, wanted,
        book_.accounts[source].role != "service" && value(source, 0) == wanted ? "in" : "by the latest event of",
        first->source);
    if (last.node != kNoNode)
      first->text +=
          fmt::format("; last written by {} at {}", info.nodes[index(last.node)].name, kTurnClock.text(last.time));
    const std::string_view behaviour = anomaly == Anomaly::half_written && !reason_in_flows(copy, source)
                                           ? kUnmirroredReason
                                           : kReasons[static_cast<std::size_t>(anomaly)];
    first->blame(account.group, fmt::format(fmt::runtime(behaviour), first->source));
  }

  Book& book_;
  const Topology& topology_;
  const Findings& findings_;
  const Copies& copies_;
  const Mirrors& mirrors_;
  const std::int64_t key_;
};

// The first store of a mirror is the source, unless the flows say otherwise.
AccountSet all_sources_of(std::uint32_t copy, const Copies& copies, const Mirrors& mirrors) {
  AccountSet sources = copies.sources_of(copy);
  for (const Mirror& mirror : mirrors.all())
    if (mirror.second == copy && mirror.from < mirror.to && !copies.leads(copy, mirror.first) &&
        std::ranges::count(sources, mirror.first) == 0)
      sources.insert(std::ranges::upper_bound(sources, mirror.first), mirror.first);
  return sources;
}

}  // namespace

void find_differences(Book& book, const Findings& findings, const Copies& copies, const Mirrors& mirrors,
                      const RunInfo& info) {
  std::vector<std::vector<std::int64_t>> written(book.accounts.size());
  for (std::size_t row = 0; row < copies.rows().all.size(); ++row)
    written[copies.rows().accounts[row]].push_back(copies.rows().all[row].last.key);
  for (std::uint32_t copy = 0; copy < written.size(); ++copy) {
    const AccountSet sources = all_sources_of(copy, copies, mirrors);
    std::vector<std::int64_t> keys = written[copy];
    for (const std::uint32_t source : sources) keys.insert(keys.end(), written[source].begin(), written[source].end());
    std::ranges::sort(keys);
    keys.erase(std::unique(keys.begin(), keys.end()), keys.end());
    for (const std::int64_t key : keys)
      KeyComparison(book, findings, copies, mirrors, key).compare(copy, sources, info);
  }
}

}  // namespace orrery::ledger
