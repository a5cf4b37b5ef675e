// The writes of one key in one store, to tell afterwards which of them the store still holds. Old writes are folded
// into counts, so the memory is bounded, apart from a number for each write whose outcome no client has learned.
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include <boost/container/small_vector.hpp>

#include "parts/protocol/operation.h"

namespace orrery::ledger {

// A client's operation, as a report names it.
struct Write {
  OperationNumber operation = 0;
  NameId name = kNoName;
  NodeId store = kNoNode;  // the first node of the replica set that applied it
  std::int64_t key = 0;
  Instant invoked = {};
  Instant acknowledged = Instant::max();
  RecordId record = {};          // of the acknowledgement; before that, of the invocation
  bool has_fallen_back = false;  // a fallback stands for a store or broker in its acknowledgement

  bool is_acknowledged() const { return acknowledged != Instant::max(); }
};

enum class Holding : std::uint8_t { lost, pending, kept };
// `count` acknowledged writes that are not kept. `first` is the earliest; its operation is 0 if only its key is known.
using MissingVisitor = std::function<void(const Write& first, std::int64_t count, Holding holding)>;

// Each write follows the one that it replaced. A rollback, an erased disk or an independent instance starts a branch.
class KeyHistory {
 public:
  struct Place {
    std::uint32_t branch = 0, depth = 0;
    friend bool operator==(Place, Place) = default;
  };

  // Nothing if the write is known already. `is_new`: it is known not to be the replay of a folded write.
  // `overwrites`: its result does not depend on the writes before it.
  std::optional<Place> add(Lineage lineage, const Write& write, bool is_new, bool overwrites = false);
  void acknowledge(Place place, const Write& write);
  // An operation was applied on two branches. Only its number tells that, so no more writes are folded.
  void keep_all() { folds_ = false; }
  bool has_branches() const { return branches_.size() > 1; }
  // Before the audit: the latest branch does not build on this write.
  bool may_be_dropped(Place place) const {
    return !precedes(place, {static_cast<std::uint32_t>(branches_.size() - 1), branches_.back().end()});
  }

  // A replica has this lineage, and so every write before it.
  void hold(Lineage lineage, Holding holding);
  // After hold(), for stores that get the same writes. If one holds a write, it needs none that this has overwritten in
  // another.
  void hold_overwritten();
  Holding holding_at(Place place) const { return branches_[place.branch].holding_at(place.depth); }
  // Whether the second write was applied to a row that had the first.
  bool precedes(Place first, Place second) const;
  // Whether a row with this lineage builds on a write that for_each_missing has named.
  bool includes(Lineage lineage, const Write& write) const;
  void for_each_missing(const MissingVisitor& visit) const;

 private:
  static constexpr std::size_t kUnfolded = 32;
  static constexpr std::uint32_t kNoBranch = 0xffffffffu;

  struct Step {
    Lineage lineage = 0;
    Write write;
    bool overwrites = false;
  };
  struct Folded {
    Lineage first = 0, last = 0;
    std::vector<std::uint32_t> unacknowledged = {};  // depths, rising
    Instant invoked = {};                            // the latest
    Write earliest = {};                             // that was acknowledged
  };
  // The writes of one replica set at depths base + 1 to end().
  struct Branch {
    std::uint32_t parent = kNoBranch, base = 0;
    std::uint32_t folded_to = 0;
    std::uint32_t kept_to = 0, pending_to = 0;
    std::unique_ptr<Folded> folded = {};
    boost::container::small_vector<Step, 1> steps = {};  // after folded_to; never empty

    std::uint32_t end() const { return folded_to + static_cast<std::uint32_t>(steps.size()); }
    std::optional<Lineage> at(std::uint32_t depth) const;
    Holding holding_at(std::uint32_t depth) const {
      return depth <= kept_to ? Holding::kept : depth <= pending_to ? Holding::pending : Holding::lost;
    }
    // Acknowledged writes with a depth above `from` and up to `to`.
    std::int64_t count_folded(std::uint32_t from, std::uint32_t to) const;
  };

  std::uint32_t branch_with(Lineage lineage) const;
  // For a lineage that is folded, or that no store has reported.
  std::uint32_t likely_branch(std::uint32_t depth) const;
  static void fold(Branch& branch);

  // Many keys are written once, and then need no allocation.
  boost::container::small_vector<Branch, 1> branches_;
  bool folds_ = true;
};

// The same for a store in which the latest timestamp wins. It has acknowledged writes only.
class StampHistory {
 public:
  // The write is shadowed if one that ended before it began has a later timestamp.
  // `retries`: the timestamps of the operation's other attempts, any of which may prevail instead.
  void add(std::int64_t timestamp, const Write& write, bool is_deletion, std::vector<std::int64_t> retries = {});
  // For an attempt that arrives after the acknowledgement.
  void add_retry(OperationNumber operation, std::int64_t timestamp);
  void hold(std::int64_t timestamp, Holding holding = Holding::kept) {
    held_ = std::max(held_, timestamp);
    if (holding == Holding::kept) served_ = std::max(served_, timestamp);
  }
  // After hold() of every replica: later writes are lost, even if the key is written again.
  void end_audit();
  void for_each_missing(const MissingVisitor& visit) const;
  void for_each_shadowed(const MissingVisitor& visit) const;

 private:
  static constexpr std::size_t kUnfolded = 32;

  struct Stamp {
    std::int64_t timestamp = 0;
    Write write;
    bool is_deletion = false;
    std::vector<std::int64_t> retries = {};
    std::int64_t count = 1;  // this write and those that were folded into it
  };

  std::vector<Stamp> stamps_, lost_, shadowed_;  // the first by timestamp
  std::int64_t held_ = 0, served_ = 0;           // in the present audit
  std::int64_t kept_to_ = 0;                     // in the latest
};

}  // namespace orrery::ledger
